package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;

/** Tests the validation of access tokens, including forged ones. ~ is the stub issuer's URL. */
class AccessTokensTest {
  @AutoClose private StandInIssuer idp;
  private ECKey key;
  private OidcProvider provider;

  @BeforeEach
  void startIssuer() throws Exception {
    idp = new StandInIssuer();
    idp.publishDiscovery("", "{}");
    idp.configure("groups-claim", "realm.groups");
    idp.configure("groups", "desk=support@acme, staff=viewer,other=viewer@globex");
    publishKey("first");
    provider = idp.discover();
  }

  private void publishKey(String id) throws JOSEException {
    key = newKey(id);
    idp.stub("/keys", 200, new JWKSet(key).toString());
  }

  private static ECKey newKey(String id) throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
  }

  private JWTClaimsSet.Builder claims(String... groups) {
    return new JWTClaimsSet.Builder()
        .issuer(idp.expandJson("~"))
        .audience("justonce-api")
        .subject("17")
        .claim("email", "ann@example.org")
        .claim("exp", Instant.now().getEpochSecond() + 300)
        .claim("realm", Map.of("groups", List.of(groups)));
  }

  private static String sign(JWTClaimsSet.Builder claims, ECKey signingKey) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(signingKey.getKeyID()).build(),
            claims.build());
    token.sign(new ECDSASigner(signingKey));
    return token.serialize();
  }

  @Test
  void groupsGiveRolesBeforeAndAfterAKeyRotation() throws Exception {
    ApiClient caller = provider.callerOf(sign(claims("desk", "staff", "ops"), key));
    publishKey("second");

    assertThat(caller)
        .returns("ann@example.org", ApiClient::name)
        .returns(TenantScope.of("acme"), ApiClient::scope)
        .returns(Set.of("support", "viewer"), ApiClient::roles);
    assertThat(provider.callerOf(sign(claims("desk", "staff"), key))).isEqualTo(caller);
  }

  @Test
  void anInvalidTokenIsRejected() throws JOSEException {
    SignedJWT hmacToken =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("first").build(), claims().build());
    hmacToken.sign(new MACSigner(key.toPublicKey().getEncoded()));

    Map.of(
            "issuer",
            sign(claims().issuer(idp.expandJson("~/other")), key),
            "audience of an ID token",
            sign(claims().audience("console"), key),
            "ID token of Keycloak",
            sign(claims().claim("typ", "ID"), key),
            "expired",
            sign(claims().claim("exp", Instant.now().getEpochSecond() - 90), key),
            "no expiry",
            sign(claims().claim("exp", null), key),
            "no algorithm",
            new PlainJWT(claims().build()).serialize(),
            "symmetric",
            hmacToken.serialize(),
            "signature",
            sign(claims(), newKey("first")),
            "two tenants",
            sign(claims("desk", "other"), key))
        .forEach(
            (fault, token) ->
                assertThatThrownBy(() -> provider.callerOf(token), "%s", fault)
                    .isInstanceOf(SignOnException.class));
  }

  @Test
  void repeatedTokensWithUnknownKeysAreAllRejected() throws JOSEException {
    for (int i = 0; i < 5; i++) {
      String token = sign(claims(), newKey("unknown"));
      assertThatThrownBy(() -> provider.callerOf(token)).isInstanceOf(SignOnException.class);
    }
  }

  @Test
  void unreachableSigningKeysAreAnOutageAndNotAnInvalidToken() throws JOSEException {
    idp.stopServer();
    String token = sign(claims(), key);

    for (int i = 0; i < 5; i++) {
      assertThatThrownBy(() -> provider.callerOf(token)).isInstanceOf(IOException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "desk",
        "desk=boss",
        "desk=ops@acme",
        "shop=orders",
        "desk=boss,staff=viewer",
        ",staff=viewer",
        "staff=viewer,",
        "CN=Desk,DC=example=viewer",
        "\"CN=Desk,DC=example=viewer"
      })
  void anInvalidGroupMappingIsRejected(String groups) {
    assertThatThrownBy(() -> GroupRoles.of(List.of("groups"), List.of(), groups))
        .hasMessageContaining("justonce.oidc.groups");
  }
}
