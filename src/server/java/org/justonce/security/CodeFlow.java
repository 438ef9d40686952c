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
import org.justonce.text.Sha256;

/**
 * One OpenID Connect login by the authorization code flow with PKCE.
 *
 * @param baseUrl the URL of this application as the browser sees it
 * @param secret a random value that only this browser holds; verifier and nonce derive from it
 */
record CodeFlow(OidcProvider provider, String baseUrl, String secret) {
  static final String CALLBACK_PATH = "/sso/callback";

  /** Providers and proxies reject long URLs, and an ID token grows with its user's groups. */
  private static final int MAX_LOGOUT_URI_LENGTH = 2_000;

  /** A successful login. The URI ends the session at the provider, and is null if unsupported. */
  record Login(ApiClient client, Instant expiresAt, URI logoutUri) implements Serializable {}

  URI begin(State state) {
    OidcSettings settings = provider.settings();
    return new AuthenticationRequest.Builder(
            ResponseType.CODE,
            settings.scope(),
            settings.client(),
            URI.create(baseUrl + CALLBACK_PATH))
        .endpointURI(provider.metadata().getAuthorizationEndpointURI())
        .state(state)
        .nonce(nonce())
        .codeChallenge(verifier(), CodeChallengeMethod.S256)
        .build()
        .toURI();
  }

  Login finish(String code) throws SignOnException, IOException {
    OidcSettings settings = provider.settings();
    try {
      OIDCTokens tokens = redeem(code);
      Map<String, Object> claims = new HashMap<>(provider.claimsOf(tokens.getIDToken(), nonce()));
      if (!settings.groups().emptyGroupClaims(claims).isEmpty()
          && provider.metadata().getUserInfoEndpointURI() != null) {
        userInfo(tokens, claims.get("sub"))
            .forEach(
                (name, value) -> {
                  if (claims.get(name) == null || UnverifiedAddresses.isMark(name, value)) {
                    claims.put(name, value);
                  }
                });
      }
      return new Login(
          settings.groups().callerOf(claims),
          Instant.now().plus(settings.sessionLifetime()),
          logoutUri(tokens.getIDToken(), claims));
    } catch (ParseException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Builds the logout URI. Cognito's end session endpoint takes non-standard parameters. Okta's
   * requires the ID token however long it is; its tokens have a number as their {@code ver}.
   */
  private URI logoutUri(JWT idToken, Map<String, Object> claims) {
    URI endpoint = provider.metadata().getEndSessionEndpointURI();
    if (endpoint == null) {
      return null;
    }
    String returnUrl = baseUrl + "/admin/login.xhtml";
    boolean isCognito = claims.containsKey("cognito:username");
    boolean isOkta = claims.get("ver") instanceof Number;
    URI withHint = new LogoutRequest(endpoint, idToken, URI.create(returnUrl), null).toURI();
    if (!isCognito && (isOkta || withHint.toString().length() <= MAX_LOGOUT_URI_LENGTH)) {
      return withHint;
    }
    return URI.create(
        "%s%sclient_id=%s&%s=%s"
            .formatted(
                endpoint,
                endpoint.getRawQuery() == null ? "?" : "&",
                URLEncoder.encode(provider.settings().client().getValue(), UTF_8),
                isCognito ? "logout_uri" : "post_logout_redirect_uri",
                URLEncoder.encode(returnUrl, UTF_8)));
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
                            new AuthorizationCode(code),
                            URI.create(baseUrl + CALLBACK_PATH),
                            verifier()))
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

  /** Fetches the UserInfo claims; empty if the endpoint rejects the access token, as in AD FS. */
  private Map<String, Object> userInfo(OIDCTokens tokens, Object subject)
      throws IOException, ParseException {
    HTTPResponse response =
        send(
            new UserInfoRequest(
                provider.metadata().getUserInfoEndpointURI(), tokens.getAccessToken()));
    if (response.getStatusCode() >= 500 || response.getStatusCode() == 429) {
      throw new IOException("UserInfo responds with " + response.getStatusCode());
    }
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      // Do not parse the error: Nimbus throws on the WWW-Authenticate header of AD FS.
      return Map.of();
    }
    UserInfo info = UserInfoSuccessResponse.parse(response).getUserInfo();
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
