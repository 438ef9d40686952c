package org.justonce.launcher;

import static org.justonce.launcher.Rule.atLeast;
import static org.justonce.launcher.Rule.duration;
import static org.justonce.launcher.Rule.matching;
import static org.justonce.launcher.Rule.number;
import static org.justonce.launcher.Rule.oneOf;

import java.net.URL;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The form of each setting, as src/docs/configuration.md has it, so that all wrong ones can be
 * named before a server starts. The application still has the last word.
 */
final class SettingRules {

  private static final String MILLISECOND = "PT0.001S";
  private static final String TEN_YEARS = "P3650D";
  private static final Rule TEXT = matching("(?s).*", "a text");
  private static final Rule TRUTH = oneOf("true", "false");
  private static final Rule PORT = number(1, 65535);
  private static final Rule URL =
      matching(
              "https?://[^\\s/@?#]+(/[^\\s?#]*)?",
              "an http or https URL without user, query and fragment")
          .secret();
  private static final Rule TOKEN = matching("[!-~]+", "visible ASCII characters").secret();
  private static final String HEADER = " *[!#$%&'*+.^_`|~0-9A-Za-z-]+ *";
  private static final String NETWORK =
      " *([0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]+)(/[0-9]{1,3})? *";
  private static final String RATE = " *([^,]+=)?[1-9][0-9]{0,5} *";

  private static final Map<String, Rule> RULES = new TreeMap<>();

  /** By the end of the variable; the provider's name stands before it. */
  private static final Map<String, Rule> OF_PROVIDERS =
      Map.ofEntries(
          Map.entry("TYPE", TEXT),
          Map.entry("URL", URL),
          Map.entry("API_KEY", TOKEN),
          Map.entry("TIMEOUT", duration(MILLISECOND, "PT20S")),
          Map.entry("KEY_LENGTH", number(16, 250)),
          Map.entry("KEY_QUOTED", TRUTH),
          Map.entry("KEY_LIFETIME", duration(MILLISECOND, "P365D")),
          Map.entry("WEBHOOK_SECRETS", TEXT),
          Map.entry("LOOKUPS", TRUTH),
          Map.entry("POLL_INTERVAL", duration(MILLISECOND, "P1D")),
          Map.entry("TENANTS", TEXT),
          Map.entry("ACCOUNT", TEXT));

  private static final Pattern OF_A_PROVIDER =
      Pattern.compile(
          "JUSTONCE_PAYMENT_PROVIDERS_\\w{1,32}_(" + String.join("|", OF_PROVIDERS.keySet()) + ")");

  /** The same for the routes of the gateway. */
  private static final Map<String, Rule> OF_ROUTES =
      Map.ofEntries(
          Map.entry("URL", URL),
          Map.entry("AUTH_HEADER", matching(HEADER, "a header's name")),
          Map.entry("SECRET", TOKEN),
          Map.entry("TIMEOUT", duration(MILLISECOND, "PT10M")),
          Map.entry("DELIVERY", oneOf("at-least-once", "at-most-once")),
          Map.entry("KEY_REQUIRED", TRUTH),
          Map.entry("MAX_CONCURRENT", atLeast(1)),
          Map.entry(
              "HARMLESS_STATUSES",
              matching(
                  "none|[45][0-9]{2}( *, *[45][0-9]{2})*",
                  "none, or statuses from 400 to 599, separated by commas")),
          Map.entry("FINGERPRINT_HEADERS", TEXT),
          Map.entry("OPEN_PATHS", TEXT),
          Map.entry("REPLAY_COOKIES", TRUTH),
          Map.entry("MAX_REQUEST_BYTES", atLeast(1)));

  private static final Pattern OF_A_ROUTE =
      Pattern.compile(
          "JUSTONCE_GATEWAY_ROUTES_\\w+_(" + String.join("|", OF_ROUTES.keySet()) + ")");

  static {
    httpAndLogins();
    database();
    brokerAndMessages();
    idempotency();
    ordersAndPayments();
    gateway();
    endpoints();
  }

  private SettingRules() {}

  private static void httpAndLogins() {
    add(oneOf("plain", "tls"), "http.kind");
    add(TEXT, "http.host", "http.keystore", "http.keystore.password", "node-name");
    add(PORT, "http.port", "http.management.port");
    add(duration("PT0S", "PT10M"), "http.drain");
    add(
        matching("http://([^:@]+:.*@)?[\\w.-]+:[0-9]{1,5}/?", "http://[user:password@]host:port")
            .secret(),
        "proxy.url");
    add(TEXT, "proxy.except");
    add(atLeast(1), "http.threads", "http.max-request-bytes", "login.max-failures");
    add(duration("PT1S", "P1D"), "login.failure-window");
    add(
        matching("(?=.{32,255}$)[A-Za-z0-9._~+/-]+=*", "32 to 255 letters, digits and ._~+/-")
            .secret(),
        "bootstrap.ops-key");
    add(oneOf("simple", "json"), "log.format");
    add(TRUTH, "dev-data", "login.keys");
    add(URL, "oidc.issuer", "oidc.public-url");
    add(
        TEXT,
        "oidc.client-id",
        "oidc.client-secret",
        "oidc.audience",
        "oidc.scopes",
        "oidc.groups",
        "oidc.groups-claim",
        "oidc.person-claim");
    add(duration("PT1M", "P1D"), "oidc.session");
    add(TEXT, "approval.thresholds", "approval.daily-limits", "secrets.keys");
  }

  private static void database() {
    add(oneOf("derby", "postgres"), "db.kind");
    add(TEXT, "data.dir", "db.name", "db.user", "db.password", "db.ssl-root-cert");
    add(
        matching("[^\\s/@]+", "a host name or address, not a URL").secret(),
        "db.host",
        "broker.host");
    add(PORT, "db.port");
    add(oneOf("disable", "allow", "prefer", "require", "verify-ca", "verify-full"), "db.ssl-mode");
    add(atLeast(2), "db.pool.size");
    add(
        matching("[0-9]+|([0-9]+(ms|s|m|h|d))+", "a duration such as 5s, 1m30s or 500ms"),
        "db.lock.timeout",
        "db.abandon.timeout",
        "transaction.timeout");
    add(duration("PT0S"), "db.start.wait");
  }

  private static void brokerAndMessages() {
    add(oneOf("embedded", "remote"), "broker.kind");
    add(TEXT, "broker.user", "broker.password", "broker.connection-parameters");
    add(PORT, "broker.port");
    add(
        matching("tcp://[^\\s?]+:[0-9]{1,5}(\\?.*)?", "an address such as tcp://127.0.0.1:61616")
            .secret(),
        "broker.acceptor");
    add(atLeast(1), "broker.max-delivery-attempts", "broker.id-cache-size", "messages.sessions");
    add(duration("PT0S"), "broker.redelivery-delay", "broker.max-redelivery-delay");
    add(matching("[1-9][0-9]*(\\.[0-9]+)?", "1.0 or more"), "broker.redelivery-multiplier");
    add(atLeast(0), "messages.window.bytes");
    add(TEXT, "messages.dead-letter-queue", "messages.pull-factory");
    add(duration("PT0S"), "messages.store-wait");
    add(duration("PT1S", TEN_YEARS), "messages.inbox-retention", "messages.failure-retention");
    add(duration(MILLISECOND), "messages.purge-interval", "outbox.poll-interval");
    add(TEXT, "outbox.topic", "outbox.duplicate-id-property");
    add(matching("[A-Za-z0-9._-]+", "letters, digits and ._-"), "messages.prefix");
    add(
        TEXT,
        "messages.payment-results-queue",
        "messages.orders-queue",
        "messages.stock-movements-queue");
    add(duration("PT1S"), "messages.reply-give-up-after");
    // accepted, without an effect
    add(TEXT, "outbox.async-factory", "outbox.senders");
    add(TEXT, "outbox.transacted-factory");
    add(duration("PT1S"), "outbox.claim");
    add(atLeast(1), "outbox.batch");
    add(duration("PT1S", TEN_YEARS), "outbox.retention");
  }

  private static void idempotency() {
    add(
        matching(HEADER + "(," + HEADER + ")*", "header names, separated by commas"),
        "idempotency.header-names",
        "idempotency.stored-headers");
    add(
        TRUTH,
        "idempotency.key-required",
        "idempotency.effects-in-transactions",
        "idempotency.keep-requests");
    add(oneOf("409", "422"), "idempotency.reused-status");
    add(
        duration("PT1S", TEN_YEARS).inWholeSeconds(),
        "idempotency.retention",
        "idempotency.tombstones");
    add(duration("PT3S", "P1D").inWholeSeconds(), "idempotency.lease");
    add(duration(MILLISECOND, "PT10S"), "idempotency.claim-wait");
    add(atLeast(1), "idempotency.max-concurrent", "idempotency.max-concurrent-leased");
    add(atLeast(0), "idempotency.max-queued", "idempotency.max-waiting");
    add(
        matching(RATE + "(," + RATE + ")*", "requests a second, such as 100 or 100,acme=500"),
        "idempotency.rate-limit");
    add(duration("PT0S", "PT10M"), "idempotency.admission-wait", "idempotency.max-wait");
    add(atLeast(1), "idempotency.fail-fast-failures", "idempotency.max-response-bytes");
    add(number(0, Long.MAX_VALUE), "idempotency.cache-bytes");
    add(duration(MILLISECOND, TEN_YEARS), "idempotency.purge-interval");
    add(atLeast(1), "idempotency.purge-batch");
    add(duration("PT0S", "PT10M"), "idempotency.purge-pause");
  }

  private static void ordersAndPayments() {
    add(
        duration(MILLISECOND),
        "order.reservation",
        "order.longest-reservation",
        "order.payment-term");
    add(
        new Rule("a time zone such as Europe/Berlin", zone -> ZoneId.of(zone) != null, false),
        "time-zone");
    add(duration(MILLISECOND), "order.expiry-interval", "order.history-purge-interval");
    add(duration("PT1S"), "order.history-retention");
    add(duration("PT1S", "PT24H"), "payment.webhook-tolerance");
    add(atLeast(1), "payment.webhook-max-concurrent");
  }

  private static void gateway() {
    add(oneOf("database", "redis"), "gateway.store");
    add(
        matching("rediss?(-sentinel|-cluster)?://\\S+", "a URL such as redis://127.0.0.1:6379")
            .secret(),
        "gateway.redis.url");
    add(atLeast(1), "gateway.max-streams");
    add(atLeast(0), "gateway.redis.replicas");
    add(TEXT, "gateway.redis.sentinel-password");
  }

  private static void endpoints() {
    add(
        matching(
            NETWORK + "(," + NETWORK + ")*",
            "IP addresses or ranges such as 10.1.0.0/16, separated by commas"),
        "endpoints.allowed-networks");
    add(duration("PT0.1S", "PT1M"), "endpoints.timeout");
    add(duration("PT0.1S", "P1D"), "endpoints.longest-pause");
    add(duration("PT1M", "P30D"), "endpoints.give-up-after");
    add(number(2, 256), "endpoints.max-concurrent");
  }

  private static void add(Rule rule, String... names) {
    for (String name : names) {
      RULES.put(Settings.variable(name), rule);
    }
  }

  private static Optional<Rule> of(String variable) {
    Matcher route = OF_A_ROUTE.matcher(variable);
    if (route.matches()) {
      return Optional.of(OF_ROUTES.get(route.group(1)));
    }
    Matcher provider = OF_A_PROVIDER.matcher(variable);
    return Optional.ofNullable(
        provider.matches() ? OF_PROVIDERS.get(provider.group(1)) : RULES.get(variable));
  }

  static boolean knows(String variable) {
    return of(variable).isPresent();
  }

  /** One sentence for each setting whose value is not allowed. */
  static List<String> faults(Settings settings) {
    List<String> faults = new ArrayList<>(settings.faults());
    settings
        .given()
        .forEach(
            (variable, value) ->
                of(variable).flatMap(rule -> fault(rule, variable, value)).ifPresent(faults::add));
    return faults;
  }

  /** A file from Windows leaves an unseen character in each value, also in passwords and paths. */
  private static Optional<String> fault(Rule rule, String variable, String value) {
    return value.endsWith("\r")
        ? Optional.of(variable + " ends with a carriage return, but must have a Unix line end")
        : rule.fault(variable, value);
  }

  /**
   * Probably misspelt. They stop no start, since Kubernetes makes such variables for a service of
   * this name.
   */
  static List<String> unknown(Settings settings) {
    return settings.given().keySet().stream().filter(variable -> of(variable).isEmpty()).toList();
  }
}
