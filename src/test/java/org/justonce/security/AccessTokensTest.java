package org.justonce.security;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.application.TenantScope;
import org.justonce.outbound.OutboundHttp;
import org.justonce.outbound.OutboundProxy;

/** Tests the validation of access tokens, including forged and malformed tokens. */
class AccessTokensTest {
  private final OutboundHttp http = new OutboundHttp(OutboundProxy.none(), Thread::new);
  private HttpServer server;
  private String issuer;
  private volatile ECKey key;
  private OidcProvider provider;

  @BeforeEach
  void startIssuer() throws IOException, JOSEException {
    key = newKey("first");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer = "http://127.0.0.1:" + server.getAddress().getPort();
    server.createContext(
        "/",
        exchange -> {
          String body =
              exchange.getRequestURI().getPath().equals("/keys")
                  ? new JWKSet(key).toString()
                  : "{\"issuer\":\"%1$s\",\"jwks_uri\":\"%1$s/keys\",\"subject_types_supported\":[\"public\"]}"
                      .formatted(issuer);
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, 0);
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(body.getBytes(UTF_8));
          }
        });
    server.start();
    Map<String, String> settings =
        Map.of(
            "issuer",
            issuer,
            "client-id",
            "console",
            "client-secret",
            "secret",
            "groups-claim",
            "realm.groups",
            "groups",
            "desk=support@acme, staff=viewer,other=viewer@globex");
    provider =
        new OidcProvider(
            OidcSettings.read(
                    name -> Optional.ofNullable(settings.get(name.replace("justonce.oidc.", ""))))
                .orElseThrow(),
            http);
  }

  @AfterEach
  void stop() {
    http.close();
    server.stop(0);
  }

  private static ECKey newKey(String id) throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
  }

  private JWTClaimsSet.Builder claims(String... groups) {
    return new JWTClaimsSet.Builder()
        .issuer(issuer)
        .audience("justonce-api")
        .subject("17")
        .claim("email", "ann@example.org")
        .claim("exp", Instant.now().getEpochSecond() + 300)
        .claim("realm", Map.of("groups", List.of(groups)));
  }

  private static String signed(JWTClaimsSet.Builder claims, ECKey signingKey) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(signingKey.getKeyID()).build(),
            claims.build());
    token.sign(new ECDSASigner(signingKey));
    return token.serialize();
  }

  @Test
  void groupsGiveRolesBeforeAndAfterAKeyRotation() throws Exception {
    ApiClient caller = provider.callerOf(signed(claims("desk", "staff", "ops"), key));
    key = newKey("second");

    assertThat(caller)
        .returns("ann@example.org", ApiClient::name)
        .returns(TenantScope.of("acme"), ApiClient::scope)
        .returns(Set.of("support", "viewer"), ApiClient::roles);
    assertThat(provider.callerOf(signed(claims("desk", "staff"), key))).isEqualTo(caller);
  }

  @Test
  void aWrongTokenIsRejected() throws JOSEException {
    SignedJWT byPublicKey =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("first").build(), claims().build());
    byPublicKey.sign(new MACSigner(key.toPublicKey().getEncoded()));

    Map.of(
            "issuer",
            signed(claims().issuer(issuer + "/other"), key),
            "audience of an ID token",
            signed(claims().audience("console"), key),
            "ID token of Keycloak",
            signed(claims().claim("typ", "ID"), key),
            "expired",
            signed(claims().claim("exp", Instant.now().getEpochSecond() - 90), key),
            "no expiry",
            signed(claims().claim("exp", null), key),
            "no algorithm",
            new PlainJWT(claims().build()).serialize(),
            "symmetric",
            byPublicKey.serialize(),
            "signature",
            signed(claims(), newKey("first")),
            "two tenants",
            signed(claims("desk", "other"), key))
        .forEach(
            (fault, token) ->
                assertThatThrownBy(() -> provider.callerOf(token), "%s", fault)
                    .isInstanceOf(SignOnException.class));
  }

  @Test
  void repeatedTokensWithUnknownKeysAreAllRejected() throws JOSEException {
    for (int i = 0; i < 5; i++) {
      String token = signed(claims(), newKey("unknown"));
      assertThatThrownBy(() -> provider.callerOf(token)).isInstanceOf(SignOnException.class);
    }
  }

  @Test
  void unreachableSigningKeysAreAnOutageAndNotAnInvalidToken() throws JOSEException {
    server.stop(0);
    String token = signed(claims(), key);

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
