package org.justonce.provider;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.setting.Setting;

/**
 * How a payment provider is reached, and known when it calls back.
 *
 * @param name {@code [a-z0-9-]}, 1 to 32 characters
 * @param type of its protocol
 * @param url where it is asked, without a slash at the end; empty for the protocol's own, or none
 * @param apiKey what we prove ourselves by
 * @param timeout from connecting to the last byte of the answer
 * @param keys how it wants its idempotency keys
 * @param keyLifetime for how long it surely knows a key again
 * @param webhookSecrets any of which may sign a callback; empty for a provider that does not call
 *     back
 * @param hasLookups whether a generic provider has the optional calls
 * @param pollInterval how often it is asked for what its webhooks may have missed
 * @param account the connected account at Stripe whose events are ours
 * @param openOn where new payments are opened; empty if it is not set
 */
public record ProviderSettings(
    String name,
    String type,
    Optional<URI> url,
    Optional<String> apiKey,
    Duration timeout,
    ProviderKeyFormat keys,
    Duration keyLifetime,
    List<String> webhookSecrets,
    boolean hasLookups,
    Duration pollInterval,
    Optional<String> account,
    Optional<OpenOn> openOn) {

  /** The Stripe accounts on which a payment can be opened. */
  public enum OpenOn {
    /** The account of the API key. */
    PLATFORM,
    /** The connected account. */
    ACCOUNT
  }

  /** The protocol of a provider whose settings name or imply no other. */
  public static final String DEFAULT_TYPE = "generic";

  private static final String PREFIX = "justonce.payment.providers.";
  private static final Pattern PROPERTY =
      Pattern.compile(
          "justonce\\.payment\\.providers\\.([a-z0-9-]{1,32})\\.(?:url|webhook-secrets)");
  private static final Pattern VARIABLE =
      Pattern.compile("JUSTONCE_PAYMENT_PROVIDERS_([A-Z0-9_]{1,32})_(?:URL|WEBHOOK_SECRETS)");

  /**
   * The names of the providers that have a URL or secrets, or the name of a protocol and a key, as
   * a property or as an environment variable: the only character of a name that a variable cannot
   * have is the hyphen.
   */
  static Set<String> names(Iterable<String> settings, Set<String> types) {
    Set<String> names = new TreeSet<>();
    for (String setting : settings) {
      Matcher property = PROPERTY.matcher(setting);
      Matcher variable = VARIABLE.matcher(setting);
      if (property.matches()) {
        names.add(property.group(1));
      } else if (variable.matches()) {
        names.add(variable.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
      }
    }
    for (String type : types) {
      String key = PREFIX + type + ".api-key";
      String variable = key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
      for (String setting : settings) {
        if (setting.equals(key) || setting.equals(variable)) {
          names.add(type);
        }
      }
    }
    return names;
  }

  /**
   * Reads a provider's settings.
   *
   * @param types of the protocols that there are
   * @throws IllegalArgumentException when one is wrong; the message names the setting
   */
  public static ProviderSettings read(
      String name, Function<String, Optional<String>> settings, Set<String> types) {
    String prefix = PREFIX + name;
    Function<Setting, String> value = setting -> setting.read(settings, name);
    Optional<String> url = settings.apply(prefix + ".url");
    Optional<String> apiKey = settings.apply(prefix + ".api-key");
    return new ProviderSettings(
        name,
        type(name, settings, url.isEmpty() && apiKey.isPresent(), types),
        url.map(text -> url(prefix + ".url", text)),
        Optional.ofNullable(value.apply(Setting.PROVIDER_API_KEY)),
        Duration.parse(value.apply(Setting.PROVIDER_TIMEOUT)),
        new ProviderKeyFormat(
            Integer.parseInt(value.apply(Setting.PROVIDER_KEY_LENGTH)),
            Boolean.parseBoolean(value.apply(Setting.PROVIDER_KEY_QUOTED))),
        Duration.parse(value.apply(Setting.PROVIDER_KEY_LIFETIME)),
        settings
            .apply(prefix + ".webhook-secrets")
            .map(list -> Arrays.stream(list.split(",", -1)).map(String::strip).toList())
            .orElse(List.of()),
        Boolean.parseBoolean(value.apply(Setting.PROVIDER_LOOKUPS)),
        Duration.parse(value.apply(Setting.PROVIDER_POLL_INTERVAL)),
        settings
            .apply(prefix + ".account")
            .map(id -> requireToken(prefix + ".account", id.strip())),
        Optional.ofNullable(value.apply(Setting.PROVIDER_OPEN_ON))
            .map(text -> OpenOn.valueOf(text.toUpperCase(Locale.ROOT))));
  }

  /**
   * A provider with the name of a protocol speaks that when there is a key to its API but no
   * address: the protocol knows the address.
   */
  private static String type(
      String name,
      Function<String, Optional<String>> settings,
      boolean knowsOnlyTheKey,
      Set<String> types) {
    String implied = knowsOnlyTheKey && types.contains(name) ? name : DEFAULT_TYPE;
    String type = settings.apply(PREFIX + name + ".type").orElse(implied).strip();
    if (!types.contains(type)) {
      throw new IllegalArgumentException(
          PREFIX + name + ".type must be one of " + String.join(", ", new TreeSet<>(types)));
    }
    return type;
  }

  /**
   * For a protocol that knows no address of its own.
   *
   * @throws IllegalArgumentException when the provider neither opens payments nor calls back
   */
  public void requireUrlOrSecrets() {
    if (url.isEmpty() && webhookSecrets.isEmpty()) {
      throw new IllegalArgumentException(
          setting("url") + " or " + setting("webhook-secrets") + " must be set");
    }
  }

  /** The name of one of its settings, for messages. */
  public String setting(String last) {
    return PREFIX + name + "." + last;
  }

  private static URI url(String setting, String text) {
    try {
      URI uri = new URI(text.strip().replaceAll("/+$", ""));
      if (uri.getHost() != null
          && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
          && uri.getRawUserInfo() == null
          && uri.getRawQuery() == null
          && uri.getRawFragment() == null) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // told below, without the text, which may hold a password
    }
    throw new IllegalArgumentException(
        setting + " must be an http or https URL without user, query and fragment");
  }

  private static String requireToken(String setting, String apiKey) {
    if (!apiKey.matches("[!-~]+")) {
      throw new IllegalArgumentException(setting + " must contain only visible ASCII characters");
    }
    return apiKey;
  }

  /** Without the key and the secrets. */
  @Override
  public String toString() {
    return "provider " + name;
  }
}
