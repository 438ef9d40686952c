package org.justonce.setting;

import static org.justonce.setting.Rule.BOOLEAN;
import static org.justonce.setting.Rule.HEADER_NAME;
import static org.justonce.setting.Rule.HEADER_NAMES;
import static org.justonce.setting.Rule.HOST;
import static org.justonce.setting.Rule.LIBERTY_DURATION;
import static org.justonce.setting.Rule.NETWORKS;
import static org.justonce.setting.Rule.PORT;
import static org.justonce.setting.Rule.POSITIVE_DURATION;
import static org.justonce.setting.Rule.RETENTION;
import static org.justonce.setting.Rule.TEXT;
import static org.justonce.setting.Rule.TOKEN;
import static org.justonce.setting.Rule.URL;
import static org.justonce.setting.Rule.ZONE;
import static org.justonce.setting.Rule.atLeast;
import static org.justonce.setting.Rule.duration;
import static org.justonce.setting.Rule.listOf;
import static org.justonce.setting.Rule.matching;
import static org.justonce.setting.Rule.number;
import static org.justonce.setting.Rule.oneOf;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The key, default and validation rule of each setting; {@code src/docs/reference/settings.md}
 * explains their meanings. The library JARs and {@code liberty/*.xml} cannot use this enum and
 * repeat the defaults; {@code SettingTest} checks that they and that page agree with it.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicate of a rule has no state
public enum Setting {

  // HTTP and logins
  HTTP_KIND("justonce.http.kind", null, oneOf("plain", "tls")),
  HTTP_HOST("justonce.http.host", "127.0.0.1", TEXT),
  HTTP_PORT("justonce.http.port", null, PORT),
  HTTP_KEYSTORE("justonce.http.keystore", null, TEXT),
  KEYSTORE_PASSWORD("justonce.http.keystore.password", null, TEXT),
  HTTP_THREADS("justonce.http.threads", "512", atLeast(1)),
  HTTP_VERSION("justonce.http.version", "http/2", oneOf("http/1.1", "http/2")),
  MAX_SLOW_CALLERS("justonce.http.max-slow-callers", "128", atLeast(1)),
  TRANSFER_TIMEOUT("justonce.http.transfer-timeout", "PT1M", duration("PT1S", "P1D")),
  MANAGEMENT_PORT("justonce.http.management.port", null, PORT),
  HTTP_DRAIN("justonce.http.drain", null, duration("PT0S", "PT10M")),
  MAX_REQUEST_BYTES("justonce.http.max-request-bytes", "1048576", atLeast(1)),
  LOGIN_MAX_FAILURES("justonce.login.max-failures", "20", atLeast(1)),
  LOGIN_FAILURE_WINDOW("justonce.login.failure-window", "PT1M", duration("PT1S", "P1D")),
  LOGIN_KEYS("justonce.login.keys", "true", BOOLEAN),
  BOOTSTRAP_OPS_KEY(
      "justonce.bootstrap.ops-key",
      null,
      matching("(?=.{32,255}$)[A-Za-z0-9._~+/-]+=*", "32 to 255 letters, digits and ._~+/-")
          .secret()),
  NODE_NAME("justonce.node-name", null, TEXT),
  LOG_FORMAT("justonce.log.format", "simple", oneOf("simple", "json")),
  DEV_DATA("justonce.dev-data", "false", BOOLEAN),
  /** Whether the node may call webhook endpoints, payment providers and the gateway's services. */
  OUTBOUND_ENABLED("justonce.outbound.enabled", "true", BOOLEAN),
  PROXY_URL(
      "justonce.proxy.url",
      null,
      matching("http://([^:@]+:.*@)?[\\w.-]+:[0-9]{1,5}/?", "http://[user:password@]host:port")
          .secret()),
  PROXY_EXCEPT("justonce.proxy.except", "localhost,127.0.0.1,::1", TEXT),

  // single sign-on, approvals and stored secrets
  OIDC_ISSUER("justonce.oidc.issuer", null, URL),
  OIDC_CLIENT_ID("justonce.oidc.client-id", null, TEXT),
  OIDC_CLIENT_SECRET("justonce.oidc.client-secret", null, TEXT),
  OIDC_GROUPS("justonce.oidc.groups", null, TEXT),
  OIDC_GROUPS_CLAIM("justonce.oidc.groups-claim", "groups", TEXT),
  OIDC_PERSON_CLAIM("justonce.oidc.person-claim", null, TEXT),
  OIDC_SCOPES("justonce.oidc.scopes", "profile email", TEXT),
  OIDC_AUDIENCE("justonce.oidc.audience", "justonce-api", TEXT),
  OIDC_ACCESS_TOKEN_ISSUER("justonce.oidc.access-token-issuer", null, TEXT),
  OIDC_API_CLIENTS("justonce.oidc.api-clients", null, TEXT),
  OIDC_PUBLIC_URL("justonce.oidc.public-url", null, URL),
  OIDC_SESSION("justonce.oidc.session", "PT1H", duration("PT1M", "P1D")),
  APPROVAL_THRESHOLDS("justonce.approval.thresholds", null, TEXT),
  APPROVAL_DAILY_LIMITS("justonce.approval.daily-limits", null, TEXT),
  /** Gone. {@code true} asks for what always holds, and nodes of 1.3.0 may still need it. */
  APPROVAL_STRICT(
      "justonce.approval.strict",
      null,
      oneOf("true"),
      new Removed(
          "(?i)(?!true$).+",
          "a request for approval always ends when its balance changes. Remove the setting")),
  SECRETS_KEYS("justonce.secrets.keys", null, TEXT),

  // database
  DB_KIND("justonce.db.kind", null, oneOf("derby", "postgres")),
  DATA_DIR("justonce.data.dir", null, TEXT),
  DB_HOST("justonce.db.host", "127.0.0.1", HOST),
  DB_PORT("justonce.db.port", "5432", PORT),
  DB_NAME("justonce.db.name", "justonce", TEXT),
  DB_USER("justonce.db.user", "justonce", TEXT),
  DB_PASSWORD("justonce.db.password", null, TEXT),
  DB_SSL_MODE(
      "justonce.db.ssl-mode",
      "prefer",
      oneOf("disable", "allow", "prefer", "require", "verify-ca", "verify-full")),
  DB_SSL_ROOT_CERT("justonce.db.ssl-root-cert", null, TEXT),
  DB_POOL_SIZE("justonce.db.pool.size", "48", atLeast(2)),
  DB_LOCK_TIMEOUT("justonce.db.lock.timeout", "5s", LIBERTY_DURATION),
  DB_SOCKET_SECONDS("justonce.db.socket.seconds", "20", atLeast(1)),
  TRANSACTION_TIMEOUT("justonce.transaction.timeout", "30s", LIBERTY_DURATION),
  DB_ABANDON_TIMEOUT("justonce.db.abandon.timeout", "60s", LIBERTY_DURATION),
  DB_START_WAIT("justonce.db.start.wait", "PT1M", duration("PT0S")),
  /** What the database's asynchronous standbys are for. Read replicas are never promoted. */
  DB_ASYNC_STANDBYS("justonce.db.async-standbys", "failover", oneOf("failover", "read-replicas")),

  // broker, messages and events
  BROKER_KIND("justonce.broker.kind", null, oneOf("embedded", "remote")),
  BROKER_USER("justonce.broker.user", null, TEXT),
  BROKER_PASSWORD("justonce.broker.password", null, TEXT),
  BROKER_HOST("justonce.broker.host", "127.0.0.1", HOST),
  BROKER_PORT("justonce.broker.port", "61616", PORT),
  BROKER_PARAMETERS("justonce.broker.connection-parameters", "sslEnabled=false", TEXT),
  BROKER_ACCEPTOR(
      "justonce.broker.acceptor",
      null,
      matching("tcp://[^\\s?]+:[0-9]{1,5}(\\?.*)?", "an address such as tcp://127.0.0.1:61616")
          .secret()),
  MAX_DELIVERY_ATTEMPTS("justonce.broker.max-delivery-attempts", "10", atLeast(1)),
  REDELIVERY_DELAY("justonce.broker.redelivery-delay", "PT1S", duration("PT0S")),
  MAX_REDELIVERY_DELAY("justonce.broker.max-redelivery-delay", "PT30S", duration("PT0S")),
  REDELIVERY_MULTIPLIER(
      "justonce.broker.redelivery-multiplier",
      "2.0",
      new Rule("1.0 or more", text -> Double.parseDouble(text) >= 1, false)),
  BROKER_ID_CACHE_SIZE("justonce.broker.id-cache-size", "20000", atLeast(1)),
  MESSAGES_SESSIONS("justonce.messages.sessions", "5", atLeast(1)),
  MESSAGES_WINDOW_BYTES("justonce.messages.window.bytes", "0", atLeast(0)),
  MESSAGES_PREFIX(
      "justonce.messages.prefix", null, matching("[A-Za-z0-9._-]+", "letters, digits and ._-")),
  PAYMENTS_QUEUE("justonce.messages.payment-results-queue", "justonce.payment-results", TEXT),
  ORDERS_QUEUE("justonce.messages.orders-queue", "justonce.orders", TEXT),
  STOCK_QUEUE("justonce.messages.stock-movements-queue", "justonce.stock-movements", TEXT),
  REPLY_GIVE_UP_AFTER("justonce.messages.reply-give-up-after", "P1D", duration("PT0S")),
  CORRELATE_BY(
      "justonce.messages.correlate-by",
      "JMSMessageID",
      oneOf("JMSMessageID", "messageId"),
      new Removed(
          "auto|both",
          "a request gets one reply. Set it to the id that your senders wait for: JMSMessageID or messageId")),
  DEAD_LETTER_QUEUE("justonce.messages.dead-letter-queue", "DLQ", TEXT),
  /** The JNDI name of a connection factory for polling queues without message-driven beans. */
  PULL_FACTORY("justonce.messages.pull-factory", null, TEXT),
  INBOX_RETENTION("justonce.messages.inbox-retention", "P30D", RETENTION),
  FAILURE_RETENTION("justonce.messages.failure-retention", "P90D", RETENTION),
  MESSAGES_PURGE_INTERVAL("justonce.messages.purge-interval", "PT10M", POSITIVE_DURATION),
  MESSAGES_STORE_WAIT("justonce.messages.store-wait", null, duration("PT0S")),
  OUTBOX_TOPIC("justonce.outbox.topic", "justonce.order-events", TEXT),
  DUPLICATE_ID_PROPERTY("justonce.outbox.duplicate-id-property", "_AMQ_DUPL_ID", TEXT),
  OUTBOX_POLL_INTERVAL("justonce.outbox.poll-interval", "PT1S", POSITIVE_DURATION),
  /** How long one node has the sole right to send an order's events. */
  OUTBOX_CLAIM("justonce.outbox.claim", "PT10S", duration("PT1S")),
  OUTBOX_BATCH("justonce.outbox.batch", "200", atLeast(1)),
  OUTBOX_TRANSACTED_FACTORY("justonce.outbox.transacted-factory", null, TEXT),
  OUTBOX_RETENTION("justonce.outbox.retention", "P7D", RETENTION),

  // idempotency keys
  KEY_HEADERS("justonce.idempotency.header-names", "Idempotency-Key", HEADER_NAMES),
  KEY_REQUIRED("justonce.idempotency.key-required", "false", BOOLEAN),
  REUSED_STATUS("justonce.idempotency.reused-status", "409", oneOf("409", "422")),
  KEY_RETENTION("justonce.idempotency.retention", "PT24H", RETENTION.inWholeSeconds()),
  /** How long after its retention an idempotency key is rejected rather than treated as new. */
  TOMBSTONES("justonce.idempotency.tombstones", null, RETENTION.inWholeSeconds()),
  KEEP_REQUESTS("justonce.idempotency.keep-requests", "true", BOOLEAN),
  /** Whether operations write only in container-managed transactions on the request's thread. */
  EFFECTS_IN_TRANSACTIONS("justonce.idempotency.effects-in-transactions", "true", BOOLEAN),
  /** Whether the library checks its tables at the start. The server's migrations make them. */
  START_CHECK("justonce.db.start.check", "false", BOOLEAN),
  LEASE("justonce.idempotency.lease", "PT30S", duration("PT3S", "P1D").inWholeSeconds()),
  CLAIM_WAIT("justonce.idempotency.claim-wait", "PT0.1S", duration("PT0.001S", "PT10S")),
  MAX_CONCURRENT("justonce.idempotency.max-concurrent", "18", atLeast(1)),
  MAX_CONCURRENT_LEASED("justonce.idempotency.max-concurrent-leased", "16", atLeast(1)),
  MAX_CONCURRENT_UNPROTECTED("justonce.idempotency.max-concurrent-unprotected", "16", atLeast(1)),
  MAX_QUEUED("justonce.idempotency.max-queued", "200", atLeast(0)),
  RATE_LIMIT(
      "justonce.idempotency.rate-limit",
      null,
      listOf(" *([^,]+=)?[1-9][0-9]{0,5} *", "requests a second, such as 100 or 100,acme=500")),
  ADMISSION_WAIT("justonce.idempotency.admission-wait", "PT3S", duration("PT0S", "PT10M")),
  MAX_WAIT("justonce.idempotency.max-wait", "PT30S", duration("PT0S", "PT10M")),
  MAX_WAITING("justonce.idempotency.max-waiting", "16", atLeast(0)),
  FAIL_FAST_FAILURES("justonce.idempotency.fail-fast-failures", "5", atLeast(1)),
  MAX_RESPONSE_BYTES("justonce.idempotency.max-response-bytes", "1048576", atLeast(1)),
  STORED_HEADERS("justonce.idempotency.stored-headers", null, HEADER_NAMES),
  CACHE_BYTES("justonce.idempotency.cache-bytes", "16777216", number(0, Long.MAX_VALUE)),
  KEY_PURGE_INTERVAL("justonce.idempotency.purge-interval", "PT1M", duration("PT0.001S", "P3650D")),
  KEY_PURGE_BATCH("justonce.idempotency.purge-batch", "1000", atLeast(1)),
  KEY_PURGE_PAUSE("justonce.idempotency.purge-pause", "PT0.02S", duration("PT0S", "PT10M")),

  // the gateway, a reverse proxy that makes other HTTP services idempotent
  ROUTE_URL(ofRoute(".url"), null, URL),
  ROUTE_DELIVERY(ofRoute(".delivery"), "at-most-once", oneOf("at-least-once", "at-most-once")),
  ROUTE_AUTH_URL(ofRoute(".auth-url"), null, URL),
  ROUTE_AUTH_HEADER(ofRoute(".auth-header"), "Justonce-Client", HEADER_NAME),
  ROUTE_SECRET(ofRoute(".secret"), null, TOKEN),
  ROUTE_TIMEOUT(ofRoute(".timeout"), "PT30S", duration("PT0.001S", "PT10M")),
  ROUTE_KEY_REQUIRED(ofRoute(".key-required"), "false", BOOLEAN),
  ROUTE_MAX_CONCURRENT(ofRoute(".max-concurrent"), "32", atLeast(1)),
  /** Statuses that prove a request had no effect. Not 408: a proxy may send it during the work. */
  ROUTE_HARMLESS_STATUSES(
      ofRoute(".harmless-statuses"),
      "401,403,425,429",
      listOf(" *(none|[45][0-9]{2}) *", "none, or statuses from 400 to 599, separated by commas")),
  ROUTE_FINGERPRINT_HEADERS(ofRoute(".fingerprint-headers"), null, TEXT),
  ROUTE_OPEN_PATHS(ofRoute(".open-paths"), null, TEXT),
  ROUTE_REPLAY_COOKIES(ofRoute(".replay-cookies"), "false", BOOLEAN),
  ROUTE_MAX_REQUEST_BYTES(ofRoute(".max-request-bytes"), "104857600", atLeast(1)),
  GATEWAY_MAX_STREAMS("justonce.gateway.max-streams", "64", atLeast(1)),
  GATEWAY_STORE("justonce.gateway.store", "database", oneOf("database", "redis")),
  REDIS_URL(
      "justonce.gateway.redis.url",
      null,
      matching("rediss?(-sentinel|-cluster)?://\\S+", "a URL such as redis://127.0.0.1:6379")
          .secret()),
  REDIS_REPLICAS("justonce.gateway.redis.replicas", null, atLeast(0)),
  REDIS_CHECK_PERSISTENCE("justonce.gateway.redis.check-persistence", "true", BOOLEAN),
  REDIS_SENTINEL_PASSWORD("justonce.gateway.redis.sentinel-password", null, TEXT),

  // webhook endpoints
  ENDPOINTS_ALLOWED_NETWORKS("justonce.endpoints.allowed-networks", null, NETWORKS),
  ENDPOINTS_TIMEOUT("justonce.endpoints.timeout", "PT10S", duration("PT0.1S", "PT1M")),
  ENDPOINTS_LONGEST_PAUSE("justonce.endpoints.longest-pause", "PT30M", duration("PT0.1S", "P1D")),
  ENDPOINTS_GIVE_UP_AFTER("justonce.endpoints.give-up-after", "P3D", duration("PT1M", "P30D")),
  ENDPOINTS_MAX_CONCURRENT("justonce.endpoints.max-concurrent", "16", number(2, 256)),

  // orders
  ORDER_RESERVATION("justonce.order.reservation", "PT30M", POSITIVE_DURATION),
  ORDER_LONGEST_RESERVATION("justonce.order.longest-reservation", "P14D", duration("PT0S")),
  ORDER_PAYMENT_TERM("justonce.order.payment-term", "P90D", POSITIVE_DURATION),
  ORDER_SEARCHABLE_METADATA(
      "justonce.order.searchable-metadata",
      "email,name,company",
      listOf(" *[^,\\s][^,]{0,63} *", "none, or metadata keys, separated by commas")),
  TIME_ZONE("justonce.time-zone", "UTC", ZONE),
  ORDER_EXPIRY_INTERVAL("justonce.order.expiry-interval", "PT5S", POSITIVE_DURATION),
  /** How long unpaid orders do not expire after a database restore that nobody has checked. */
  ORDER_RECOVERY_HOLD("justonce.order.recovery-hold", "P1D", POSITIVE_DURATION),
  HISTORY_RETENTION("justonce.order.history-retention", "P90D", duration("PT1S")),
  HISTORY_PURGE_INTERVAL("justonce.order.history-purge-interval", "PT10M", POSITIVE_DURATION),

  // payment providers
  PROVIDER_TYPE(ofProvider(".type"), null, TEXT),
  PROVIDER_URL(ofProvider(".url"), null, URL),
  PROVIDER_API_KEY(ofProvider(".api-key"), null, TOKEN),
  PROVIDER_TIMEOUT(
      ofProvider(".timeout"), "PT10S", duration("PT0.001S", Setting.MAX_PROVIDER_TIMEOUT)),
  PROVIDER_KEY_LENGTH(ofProvider(".key-length"), "250", number(16, 250)),
  PROVIDER_KEY_QUOTED(ofProvider(".key-quoted"), "false", BOOLEAN),
  PROVIDER_KEY_LIFETIME(ofProvider(".key-lifetime"), "PT24H", duration("PT0.001S", "P365D")),
  PROVIDER_WEBHOOK_SECRETS(ofProvider(".webhook-secrets"), null, TEXT),
  PROVIDER_LOOKUPS(ofProvider(".lookups"), "false", BOOLEAN),
  PROVIDER_POLL_INTERVAL(ofProvider(".poll-interval"), "PT2M", duration("PT0.001S", "P1D")),
  PROVIDER_TENANTS(ofProvider(".tenants"), null, TEXT),
  PROVIDER_ACCOUNT(ofProvider(".account"), null, TEXT),
  PROVIDER_OPEN_ON(ofProvider(".open-on"), null, oneOf("platform", "account")),
  WEBHOOK_TOLERANCE("justonce.payment.webhook-tolerance", "PT5M", duration("PT1S", "PT24H")),
  WEBHOOK_MAX_CONCURRENT("justonce.payment.webhook-max-concurrent", "8", atLeast(1));

  /** Leaves time within the transaction timeout for the lock waits around a provider call. */
  public static final String MAX_PROVIDER_TIMEOUT = "PT20S";

  /** Stands for the name of a provider or route in a key. */
  private static final String NAME_PLACEHOLDER = "<name>";

  /**
   * Values that are gone, and without which results would silently change. They stop the start. If
   * the whole setting is gone, its constant stays, with the pattern {@code .*}. A setting that had
   * no effect needs no constant: it is just unknown.
   *
   * @param pattern a regular expression for the values
   * @param step what the operator must do
   */
  private record Removed(String pattern, String step) {}

  private final String key;
  private final String defaultValue;
  private final Rule rule;
  private final Removed removed;

  Setting(String key, String defaultValue, Rule rule) {
    this(key, defaultValue, rule, null);
  }

  Setting(String key, String defaultValue, Rule rule, Removed removed) {
    this.key = key;
    this.defaultValue = defaultValue;
    this.rule = rule;
    this.removed = removed;
  }

  private static String ofProvider(String suffix) {
    return "justonce.payment.providers." + NAME_PLACEHOLDER + suffix;
  }

  private static String ofRoute(String suffix) {
    return "justonce.gateway.routes." + NAME_PLACEHOLDER + suffix;
  }

  /** The setting that an environment variable names. */
  public static Optional<Setting> ofVariable(String variable) {
    return Stream.of(values())
        .filter(setting -> variable.matches(setting.variablePattern()))
        // The longest key wins: a route's _AUTH_URL variable also matches its .url setting.
        .max(Comparator.comparingInt(setting -> setting.key.length()));
  }

  /**
   * Returns an error message for each removed setting or value, also if nothing reads the setting.
   *
   * @param names of all that is configured, as keys or as environment variables
   * @param values by key or variable; a key gives the value that takes effect
   */
  public static List<String> removedAmong(
      Iterable<String> names, Function<String, Optional<String>> values) {
    List<String> errors = new ArrayList<>();
    for (String name : names) {
      Optional.of(CheckSettings.variable(name))
          .filter(variable -> variable.startsWith("JUSTONCE_"))
          .flatMap(Setting::ofVariable)
          .filter(setting -> setting.removed != null)
          .flatMap(
              setting -> {
                String key = setting.key.contains(NAME_PLACEHOLDER) ? name : setting.key;
                return values.apply(key).flatMap(value -> setting.removal(key, value));
              })
          .ifPresent(errors::add);
    }
    return errors;
  }

  private String variablePattern() {
    return key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_").replace("<NAME>", "\\w{1,32}");
  }

  public String key() {
    return key;
  }

  /** The key for the provider or route with this name. */
  public String key(String name) {
    return key.replace(NAME_PLACEHOLDER, name);
  }

  /** Returns null if there is no default, or if it depends on other settings. */
  public String defaultValue() {
    return defaultValue;
  }

  public Rule rule() {
    return rule;
  }

  /**
   * Returns an error message if the value is invalid or removed.
   *
   * @param name the key or variable, with which the message begins
   */
  public Optional<String> validate(String name, String value) {
    return removal(name, value).or(() -> rule.validate(name, value));
  }

  private Optional<String> removal(String name, String value) {
    if (removed == null || !value.strip().matches(removed.pattern())) {
      return Optional.empty();
    }
    String actual = rule.isSecret() ? "has a value that" : "is '" + value + "', which";
    return Optional.of(name + " " + actual + " was removed: " + removed.step());
  }

  /**
   * Returns the configured value, or else the default.
   *
   * @throws IllegalArgumentException if the value is invalid; the message names the setting
   */
  public String read(Function<String, Optional<String>> values) {
    return read(values, NAME_PLACEHOLDER);
  }

  /** As {@link #read(Function)}, for the provider or route with this name. */
  public String read(Function<String, Optional<String>> values, String name) {
    String fullKey = key(name);
    Optional<String> configuredValue = values.apply(fullKey).map(String::strip);
    Optional<String> error = configuredValue.flatMap(value -> validate(fullKey, value));
    if (error.isPresent()) {
      throw new IllegalArgumentException(error.get());
    }
    return configuredValue.orElse(defaultValue);
  }
}
