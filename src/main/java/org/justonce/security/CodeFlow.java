package org.justonce.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Request;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoSuccessResponse;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.justonce.platform.Sha256;

/**
 * One login by the authorization code flow with PKCE.
 *
 * @param base the URL of this application as the browser sees it
 * @param secret known to that browser alone; verifier and nonce are derived from it
 */
record CodeFlow(OidcProvider provider, String base, String secret) {
  static final String CALLBACK = "/sso/callback";

  /**
   * Somebody who has signed in.
   *
   * @param logout where their session at the provider ends; null if it has no such page
   */
  record SignedIn(ApiClient client, Instant until, URI logout) implements Serializable {}

  URI begin(State state) {
    OidcSettings settings = provider.settings();
    return new AuthenticationRequest.Builder(
            ResponseType.CODE, settings.scope(), settings.client(), URI.create(base + CALLBACK))
        .endpointURI(provider.metadata().getAuthorizationEndpointURI())
        .state(state)
        .nonce(nonce())
        .codeChallenge(verifier(), CodeChallengeMethod.S256)
        .build()
        .toURI();
  }

  SignedIn finish(String code) throws SignOnException, IOException {
    OidcSettings settings = provider.settings();
    try {
      OIDCTokens tokens = redeem(code);
      Map<String, Object> claims = new HashMap<>(provider.claimsOf(tokens.getIDToken(), nonce()));
      if (!settings.groups().emptyGroupClaims(claims).isEmpty()
          && provider.metadata().getUserInfoEndpointURI() != null) {
        userInfo(tokens, claims.get("sub")).forEach(claims::putIfAbsent);
      }
      return new SignedIn(
          settings.groups().callerOf(claims),
          Instant.now().plus(settings.session()),
          logout(tokens.getIDToken(), claims));
    } catch (ParseException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Cognito publishes an end session endpoint, but it takes other parameters than the standard's.
   */
  private URI logout(JWT idToken, Map<String, Object> claims) {
    URI endpoint = provider.metadata().getEndSessionEndpointURI();
    if (endpoint == null) {
      return null;
    }
    String back = base + "/admin/login.xhtml";
    return claims.containsKey("cognito:username")
        ? URI.create(
            "%s?client_id=%s&logout_uri=%s"
                .formatted(
                    endpoint,
                    URLEncoder.encode(provider.settings().client().getValue(), UTF_8),
                    URLEncoder.encode(back, UTF_8)))
        : new LogoutRequest(endpoint, idToken, URI.create(back), null).toURI();
  }

  private OIDCTokens redeem(String code) throws IOException, ParseException, SignOnException {
    TokenResponse response =
        OIDCTokenResponseParser.parse(
            send(
                new TokenRequest.Builder(
                        provider.metadata().getTokenEndpointURI(),
                        new ClientSecretBasic(
                            provider.settings().client(), provider.settings().secret()),
                        new AuthorizationCodeGrant(
                            new AuthorizationCode(code), URI.create(base + CALLBACK), verifier()))
                    .build()));
    if (response instanceof OIDCTokenResponse success
        && success.getOIDCTokens().getIDToken() != null) {
      return success.getOIDCTokens();
    }
    if (response.indicatesSuccess()) {
      throw new SignOnException("The identity provider gave no ID token: check the scopes.");
    }
    ErrorObject error = response.toErrorResponse().getErrorObject();
    throw SignOnException.ofProvider(
        Objects.toString(error.getCode(), "HTTP " + error.getHTTPStatusCode()),
        error.getDescription());
  }

  /** Empty if the endpoint rejects the access token, as that of AD FS does. */
  private Map<String, Object> userInfo(OIDCTokens tokens, Object subject)
      throws IOException, ParseException {
    HTTPResponse received =
        send(
            new UserInfoRequest(
                provider.metadata().getUserInfoEndpointURI(), tokens.getAccessToken()));
    if (received.getStatusCode() >= 500 || received.getStatusCode() == 429) {
      throw new IOException("UserInfo responds with " + received.getStatusCode());
    }
    if (received.getStatusCode() != HTTPResponse.SC_OK) {
      // Nimbus would throw at the characters in the challenge of AD FS
      return Map.of();
    }
    UserInfo info = UserInfoSuccessResponse.parse(received).getUserInfo();
    return info != null && info.getSubject().getValue().equals(subject)
        ? info.toJSONObject()
        : Map.of();
  }

  private HTTPResponse send(Request request) throws IOException {
    return provider.send(request.toHTTPRequest());
  }

  private CodeVerifier verifier() {
    return new CodeVerifier(Sha256.hex("verifier " + secret));
  }

  private Nonce nonce() {
    return new Nonce(Sha256.hex("nonce " + secret));
  }
}
