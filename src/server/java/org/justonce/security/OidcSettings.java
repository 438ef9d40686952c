package org.justonce.security;

import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.setting.Setting;

/**
 * The single sign-on settings, {@code justonce.oidc.*}.
 *
 * @param audience the {@code aud} that access tokens for the API must have
 * @param accessTokenIssuer the {@code iss} of access tokens; empty if it equals {@code issuer}
 * @param apiClients the ids of the clients whose access tokens need no audience
 * @param publicUrl this application's URL as browsers see it; empty to take it from each request
 * @param sessionLifetime the time after which an operator must sign in again
 */
record OidcSettings(
    Issuer issuer,
    ClientID client,
    Secret secret,
    String audience,
    Optional<String> accessTokenIssuer,
    List<String> apiClients,
    Scope scope,
    GroupRoles groups,
    Optional<String> publicUrl,
    Duration sessionLifetime) {
  private static final String PREFIX = "justonce.oidc.";
  private static final Pattern ISSUER =
      Pattern.compile(
          "(https://[^\\s/?#@]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:[0-9]+)?)(/[^\\s?#]*)?");

  /** Returns empty if single sign-on is not configured. Throws for invalid or missing settings. */
  static Optional<OidcSettings> read(Function<String, Optional<String>> settings) {
    Function<String, Optional<String>> optional =
        name -> settings.apply(PREFIX + name).map(String::strip);
    BinaryOperator<String> orDefault = (name, fallback) -> optional.apply(name).orElse(fallback);
    UnaryOperator<String> required =
        name ->
            optional
                .apply(name)
                .orElseThrow(
                    () ->
                        new IllegalArgumentException(
                            PREFIX + name + " must be set for single sign-on"));
    if (optional.apply("issuer").isEmpty() && optional.apply("client-id").isEmpty()) {
      return Optional.empty();
    }
    if (!ISSUER.matcher(required.apply("issuer")).matches()) {
      throw new IllegalArgumentException(
          PREFIX + "issuer must be an https URL, or http on loopback");
    }
    return Optional.of(
        new OidcSettings(
            new Issuer(required.apply("issuer")),
            new ClientID(required.apply("client-id")),
            new Secret(required.apply("client-secret")),
            orDefault.apply("audience", Setting.OIDC_AUDIENCE.defaultValue()),
            optional.apply("access-token-issuer"),
            list(orDefault.apply("api-clients", "")),
            Scope.parse("openid " + orDefault.apply("scopes", Setting.OIDC_SCOPES.defaultValue())),
            GroupRoles.of(
                list(orDefault.apply("groups-claim", Setting.OIDC_GROUPS_CLAIM.defaultValue())),
                list(orDefault.apply("person-claim", "")),
                required.apply("groups")),
            optional.apply("public-url").map(url -> url.replaceFirst("/+$", "")),
            parseSessionLifetime(orDefault.apply("session", Setting.OIDC_SESSION.defaultValue()))));
  }

  private static List<String> list(String text) {
    return Stream.of(text.split(",", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  private static Duration parseSessionLifetime(String text) {
    try {
      return Duration.parse(text);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(PREFIX + "session must be an ISO 8601 duration", e);
    }
  }
}
