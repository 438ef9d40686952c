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
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.justonce.outbound.OutboundHttp;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;

/** A discovered OpenID Connect provider. It knows the endpoints and validates the tokens. */
final class OidcProvider {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final int MAX_RESPONSE_BYTES = 512 * 1024;

  /** A token with an unknown key triggers a fetch of the keys, at most twice in this period. */
  private static final long REFETCH_MS = 2_000;

  private final OidcSettings settings;
  private final OutboundHttp http;
  private final OIDCProviderMetadata metadata;
  private final IDTokenValidator idTokenValidator;
  private final DefaultJWTProcessor<SecurityContext> accessTokenProcessor =
      new DefaultJWTProcessor<>();

  private volatile boolean lastKeyFetchSucceeded;

  OidcProvider(OidcSettings settings, OutboundHttp http) throws IOException {
    this.http = http;
    this.settings = settings;
    try {
      metadata =
          OIDCProviderMetadata.parse(get(OIDCProviderMetadata.resolveURL(settings.issuer())));
    } catch (GeneralException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (!metadata.getIssuer().equals(settings.issuer())) {
      throw new IOException(
          "Its issuer is '%s', but justonce.oidc.issuer is '%s'"
              .formatted(metadata.getIssuer(), settings.issuer()));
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
    idTokenValidator = new IDTokenValidator(settings.issuer(), settings.client(), keys, null);
    accessTokenProcessor.setJWSKeySelector(keys);
    accessTokenProcessor.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT,
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"),
            null));
    accessTokenProcessor.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(null, Set.of("exp")));
  }

  private Resource fetchKeys(URL url) throws IOException {
    lastKeyFetchSucceeded = false;
    Resource keys = new Resource(get(url), null);
    lastKeyFetchSucceeded = true;
    return keys;
  }

  private String get(URL url) throws IOException {
    HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
    if (!response.indicatesSuccess()) {
      throw new IOException(url + " responds with " + response.getStatusCode());
    }
    return response.getBody();
  }

  HTTPResponse send(HTTPRequest request) throws IOException {
    Map<String, String> headers = new HashMap<>();
    request.getHeaderMap().forEach((name, values) -> headers.put(name, String.join(",", values)));
    try {
      OutboundResponse rawResponse =
          http.send(
              new OutboundRequest(
                  request.getMethod().name(),
                  request.getURI(),
                  headers,
                  Objects.toString(request.getBody(), "")),
              TIMEOUT,
              MAX_RESPONSE_BYTES);
      HTTPResponse response = new HTTPResponse(rawResponse.statusCode());
      rawResponse
          .headers()
          .forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
      response.setBody(new String(rawResponse.body(), StandardCharsets.UTF_8));
      return response;
    } catch (TimeoutException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  OidcSettings settings() {
    return settings;
  }

  OIDCProviderMetadata metadata() {
    return metadata;
  }

  /** Validates an access token. Throws {@link IOException} if the signing keys are unavailable. */
  ApiClient callerOf(String accessToken) throws SignOnException, IOException {
    try {
      SignedJWT token = SignedJWT.parse(accessToken);
      checkIssuer(token, settings.accessTokenIssuer().orElse(settings.issuer().getValue()));
      JWTClaimsSet verifiedClaims = accessTokenProcessor.process(token, null);
      checkAudience(verifiedClaims);
      Map<String, Object> claims = new HashMap<>(verifiedClaims.getClaims());
      if ("ID".equals(claims.get("typ")) || claims.containsKey("at_hash")) {
        throw new SignOnException("This is an ID token. Send the access token.");
      }
      if (verifiedClaims.getSubject() == null) {
        claims.put("sub", subjectFromPersonClaim(claims));
      }
      return settings.groups().callerOf(claims);
    } catch (KeySourceException e) {
      if (e instanceof RateLimitReachedException && lastKeyFetchSucceeded) {
        throw new SignOnException("The access token is signed with an unknown key.", e);
      }
      throw new IOException(e.getMessage(), e);
    } catch (ParseException | BadJOSEException | JOSEException e) {
      throw new SignOnException("The access token is not valid: " + e.getMessage(), e);
    }
  }

  /** Runs before the signature check, which would report a wrong issuer as an unknown key. */
  private static void checkIssuer(JWT token, String expected)
      throws ParseException, BadJOSEException {
    String issuer = token instanceof SignedJWT ? token.getJWTClaimsSet().getIssuer() : null;
    if (!expected.equals(issuer)) {
      throw new BadJOSEException("iss must be '%s', but is '%s'".formatted(expected, issuer));
    }
  }

  /** Rejects tokens for another audience, such as ID tokens, even from an allowed API client. */
  private void checkAudience(JWTClaimsSet claims) throws ParseException, BadJOSEException {
    if (claims.getAudience().isEmpty()) {
      String client = claims.getStringClaim("client_id");
      if (client == null || !settings.apiClients().contains(client)) {
        throw new BadJOSEException(
            "it has no aud, and justonce.oidc.api-clients does not list its client_id '%s'"
                .formatted(client));
      }
    } else if (!claims.getAudience().contains(settings.audience())) {
      throw new BadJOSEException(
          "aud must include '%s', but is %s".formatted(settings.audience(), claims.getAudience()));
    }
  }

  /** Uses the person claim as the subject, which access tokens from Microsoft AD FS lack. */
  private String subjectFromPersonClaim(Map<String, Object> claims) throws BadJOSEException {
    return settings
        .accessTokenIssuer()
        .flatMap(issuer -> settings.groups().personIn(claims))
        .orElseThrow(() -> new BadJOSEException("it has no sub"));
  }

  Map<String, Object> claimsOf(JWT idToken, Nonce nonce) throws SignOnException {
    try {
      checkIssuer(idToken, settings.issuer().getValue());
      return idTokenValidator.validate(idToken, nonce).toJSONObject();
    } catch (ParseException | BadJOSEException | JOSEException e) {
      throw new SignOnException("The ID token is not valid: " + e.getMessage(), e);
    }
  }
}
