package org.justonce.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.io.IOException;
import java.net.URL;
import java.text.ParseException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * An OpenID Connect provider that was discovered: its endpoints, and the checks of its tokens,
 * which Nimbus makes.
 */
final class OidcProvider {
  static final int TIMEOUT_MS = 5_000;

  private static final int MOST_KEY_BYTES = 512 * 1024;

  /** A token with an unknown key makes us fetch the keys, twice in this time at most. */
  private static final long REFETCH_MS = 2_000;

  private final OidcSettings settings;
  private final OIDCProviderMetadata metadata;
  private final IDTokenValidator idTokens;
  private final DefaultJWTProcessor<SecurityContext> accessTokens = new DefaultJWTProcessor<>();

  private volatile boolean hasKeys;

  OidcProvider(OidcSettings settings) throws IOException {
    this.settings = settings;
    try {
      metadata = OIDCProviderMetadata.resolve(settings.issuer(), TIMEOUT_MS, TIMEOUT_MS);
    } catch (GeneralException e) {
      throw new IOException(e.getMessage(), e);
    }
    Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
    algorithms.addAll(JWSAlgorithm.Family.EC);
    JWSKeySelector<SecurityContext> keys =
        new JWSVerificationKeySelector<>(
            algorithms,
            JWKSourceBuilder.create(metadata.getJWKSetURI().toURL(), this::fetchKeys)
                .refreshAheadCache(false)
                .rateLimited(REFETCH_MS)
                .outageTolerant(Duration.ofHours(1).toMillis())
                .build());
    idTokens = new IDTokenValidator(settings.issuer(), settings.client(), keys, null);
    accessTokens.setJWSKeySelector(keys);
    accessTokens.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT,
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"),
            null));
    accessTokens.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(
            settings.audience(),
            new JWTClaimsSet.Builder().issuer(settings.issuer().getValue()).build(),
            Set.of("sub", "exp")));
  }

  private Resource fetchKeys(URL place) throws IOException {
    hasKeys = false;
    Resource keys =
        new DefaultResourceRetriever(TIMEOUT_MS, TIMEOUT_MS, MOST_KEY_BYTES)
            .retrieveResource(place);
    hasKeys = true;
    return keys;
  }

  OidcSettings settings() {
    return settings;
  }

  OIDCProviderMetadata metadata() {
    return metadata;
  }

  /** Who has this access token. An {@link IOException} says that the keys cannot be had now. */
  ApiClient callerOf(String accessToken) throws SignOnException, IOException {
    try {
      Map<String, Object> claims = accessTokens.process(accessToken, null).getClaims();
      if ("ID".equals(claims.get("typ")) || claims.containsKey("at_hash")) {
        throw new SignOnException("This is an ID token. Send the access token.");
      }
      return settings.groups().callerOf(claims);
    } catch (KeySourceException e) {
      if (e instanceof RateLimitReachedException && hasKeys) {
        throw new SignOnException("The access token is signed with an unknown key.", e);
      }
      throw new IOException(e.getMessage(), e);
    } catch (ParseException | BadJOSEException | JOSEException e) {
      throw new SignOnException("The access token is not valid: " + e.getMessage(), e);
    }
  }

  Map<String, Object> claimsOf(JWT idToken, Nonce nonce) throws SignOnException {
    try {
      return idTokens.validate(idToken, nonce).toJSONObject();
    } catch (BadJOSEException | JOSEException e) {
      throw new SignOnException("The ID token is not valid: " + e.getMessage(), e);
    }
  }
}
