package org.justonce.it.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.justonce.fixture.Ports;
import org.justonce.fixture.UncheckedIo;

/**
 * What a server is started with.
 *
 * @param name of the server, and of its folder below {@code target/it}
 * @param application what runs on it
 * @param databaseKind {@code derby} or {@code postgres}
 * @param brokerKind {@code embedded} or {@code remote}
 * @param settings names as the configuration table has them, given as environment variables
 * @param jvmOptions instead of the heap that the product's own options give
 * @param clock instead of the machine's
 * @param disk on which its log is, or its data too, instead of the machine's
 */
public record ServerSetup(
    String name,
    TestedApplication application,
    String databaseKind,
    String brokerKind,
    Map<String, String> settings,
    List<String> jvmOptions,
    Optional<SkewedClock> clock,
    Optional<SmallDisk> disk) {

  /** Starts soon and leaves much of the machine to others; slow once it runs. */
  private static final List<String> QUICK_START =
      List.of(
          "-Xms512m",
          "-Xmx512m",
          "-Xmn192m",
          "-XX:MetaspaceSize=160m",
          "-XX:TieredStopAtLevel=1",
          // that level leaves 48 MB, which a server fills
          "-XX:ReservedCodeCacheSize=240m",
          "-XX:-UseParallelGC",
          "-XX:+UseSerialGC",
          "-XX:+UseTransparentHugePages",
          "-XX:CICompilerCount=1");

  private static final String HTTP_KIND = "justonce.http.kind";
  private static final String KEYSTORE = "justonce.http.keystore";
  public static final int FEW_ATTEMPTS = 3;
  public static final String PROVIDERS_API_KEY = "api-key-of-the-tests";
  public static final String WEBHOOK_SECRET = "whsec_c2VjcmV0LW9mLXRoZS10ZXN0cy10aGF0LWlzLW5ldy0x";
  public static final String OLD_WEBHOOK_SECRET =
      "whsec_c2VjcmV0LW9mLXRoZS10ZXN0cy10aGF0LWlzLW9sZC0x";
  public static final String BROKER_USER = "justonce";
  public static final String BROKER_PASSWORD = "password-of-the-tests";

  /** Derby and the broker inside the server, development data on, a broker for outside peers. */
  public static ServerSetup derby(String name, Path war) {
    return new ServerSetup(
            name,
            TestedApplication.justonce(war),
            "derby",
            "embedded",
            Map.of(
                "justonce.http.port",
                String.valueOf(Ports.free()),
                "justonce.dev-data",
                "true",
                "justonce.broker.user",
                BROKER_USER,
                "justonce.broker.password",
                BROKER_PASSWORD,
                "justonce.broker.acceptor",
                "tcp://127.0.0.1:" + Ports.free(),
                "justonce.broker.redelivery-delay",
                "PT0.1S",
                "justonce.broker.redelivery-multiplier",
                "1.0",
                "justonce.broker.max-delivery-attempts",
                "3"),
            QUICK_START,
            Optional.empty(),
            Optional.empty())
        .with("justonce.login.max-failures", "1000000")
        .with("justonce.order.expiry-interval", "PT0.2S");
  }

  /** As {@link #derby}, on a database of PostgreSQL. */
  public static ServerSetup postgres(String name, Path war, PostgresDatabase database) {
    return derby(name, war).on(database);
  }

  /** The same on a database of PostgreSQL. */
  ServerSetup on(PostgresDatabase database) {
    return new ServerSetup(
            name, application, "postgres", brokerKind, settings, jvmOptions, clock, disk)
        .with("justonce.db.host", database.host())
        .with("justonce.db.port", String.valueOf(database.port()))
        .with("justonce.db.name", database.name())
        .with("justonce.db.user", PostgresDatabase.USER)
        .with("justonce.db.password", PostgresDatabase.PASSWORD);
  }

  /**
   * The same with the defaults that {@link #derby} replaces, and the shipped options of the JVM.
   */
  public ServerSetup withShippedValues() {
    List<String> options =
        UncheckedIo.get(() -> Files.readAllLines(Path.of("liberty/jvm.options")));
    return without("justonce.broker.redelivery-delay")
        .without("justonce.broker.redelivery-multiplier")
        .without("justonce.broker.max-delivery-attempts")
        .without("justonce.login.max-failures")
        .without("justonce.order.expiry-interval")
        .withJvmOptions(options.stream().filter(option -> option.startsWith("-Xmx")).toList());
  }

  /** The same with a broker that gives a message up soon: after {@link #FEW_ATTEMPTS}. */
  public ServerSetup givingUpSoon() {
    return with("justonce.broker.redelivery-delay", "PT0.1S")
        .with("justonce.broker.redelivery-multiplier", "1.0")
        .with("justonce.broker.max-delivery-attempts", String.valueOf(FEW_ATTEMPTS));
  }

  /**
   * The same with payment providers: {@code test-pay} is patient, {@code hasty-pay} is not, {@code
   * secret-pay} has an API key, and nobody listens where {@code gone-pay} should be. {@code
   * test-pay} also calls back, {@code acme-pay} and {@code other-pay} do nothing else; {@code
   * test-pay} and {@code acme-pay} have a new secret and an old one.
   */
  public ServerSetup withProviders(String url) {
    String prefix = "justonce.payment.providers.";
    return with(prefix + "test-pay.url", url)
        .with(prefix + "test-pay.timeout", "PT20S")
        .with(prefix + "hasty-pay.url", url + "/")
        .with(prefix + "hasty-pay.timeout", "PT2S")
        .with(prefix + "secret-pay.url", url)
        .with(prefix + "secret-pay.api-key", PROVIDERS_API_KEY)
        .with(prefix + "gone-pay.url", "http://127.0.0.1:1")
        .with(prefix + "test-pay.webhook-secrets", WEBHOOK_SECRET + "," + OLD_WEBHOOK_SECRET)
        .with(prefix + "acme-pay.webhook-secrets", WEBHOOK_SECRET + ", " + OLD_WEBHOOK_SECRET)
        .with(prefix + "globex-bank.webhook-secrets", WEBHOOK_SECRET)
        .with(prefix + "globex-bank.tenants", "globex")
        .with(prefix + "other-pay.webhook-secrets", WEBHOOK_SECRET);
  }

  /** The same with the provider {@code demo} as {@code liberty:run} has it, on this port. */
  public ServerSetup withDemoProvider(int port) {
    String prefix = "justonce.payment.providers.demo.";
    return with(prefix + "url", "http://127.0.0.1:" + port)
        .with(prefix + "lookups", "true")
        .with(prefix + "webhook-secrets", "whsec_anVzdG9uY2UtZGV2ZWxvcG1lbnQtc2VjcmV0LTE=");
  }

  /** The same for a test that holds a lock for long. The driver then waits longer, too. */
  public ServerSetup waitingForLocks(Duration timeout) {
    return with("justonce.db.lock.timeout", timeout.toSeconds() + "s")
        .with("justonce.db.socket.seconds", String.valueOf(timeout.toSeconds() + 15));
  }

  /** The same with another value of a setting. */
  public ServerSetup with(String setting, String value) {
    Map<String, String> changed = new TreeMap<>(settings);
    changed.put(setting, value);
    return new ServerSetup(
        name, application, databaseKind, brokerKind, changed, jvmOptions, clock, disk);
  }

  /** The same without a setting, so that its default counts. */
  public ServerSetup without(String setting) {
    Map<String, String> changed = new TreeMap<>(settings);
    changed.remove(setting);
    return new ServerSetup(
        name, application, databaseKind, brokerKind, changed, jvmOptions, clock, disk);
  }

  /** The same with another application. */
  public ServerSetup running(TestedApplication other) {
    return new ServerSetup(
        name, other, databaseKind, brokerKind, settings, jvmOptions, clock, disk);
  }

  /** The same under another name. */
  public ServerSetup named(String other) {
    return new ServerSetup(
        other, application, databaseKind, brokerKind, settings, jvmOptions, clock, disk);
  }

  /** The same with a broker of another kind. */
  public ServerSetup withBroker(String kind) {
    return new ServerSetup(
        name, application, databaseKind, kind, settings, jvmOptions, clock, disk);
  }

  /** The same in a JVM as in production, but for these options. */
  public ServerSetup withJvmOptions(List<String> options) {
    return new ServerSetup(
        name, application, databaseKind, brokerKind, settings, options, clock, disk);
  }

  /** The same for a user with another home folder. */
  public ServerSetup withHome(Path folder) {
    List<String> options = new ArrayList<>(jvmOptions);
    options.add("-Duser.home=" + folder.toAbsolutePath());
    return withJvmOptions(options);
  }

  /** The same with an archive of its classes in the end. */
  public ServerSetup archivingClasses(Path file) {
    List<String> options = new ArrayList<>(jvmOptions);
    options.addAll(ClassArchive.written(file));
    return withJvmOptions(options);
  }

  /** Whether it takes whatever lets it start sooner. */
  boolean startsQuickly() {
    return jvmOptions.equals(QUICK_START);
  }

  /** What the JVM of the server is started with. */
  List<String> jvm() {
    List<String> options = new ArrayList<>(jvmOptions);
    if (startsQuickly()) {
      // on Open Liberty alone, whose packaged server is tested with the verifier
      options.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
      options.addAll(ClassArchive.read());
    }
    return options;
  }

  /** {@code plain} or {@code tls}. */
  String httpKind() {
    return settings.getOrDefault(HTTP_KIND, "plain");
  }

  /** The same with TLS instead of plain HTTP. */
  public ServerSetup withTls(TestCertificate certificate) {
    return with(HTTP_KIND, "tls")
        .with(KEYSTORE, certificate.keystore().toString())
        .with("justonce.http.keystore.password", TestCertificate.PASSWORD);
  }

  /** Of a server with TLS. */
  Optional<Path> keystore() {
    return Optional.ofNullable(settings.get(KEYSTORE)).map(Path::of);
  }

  public int httpPort() {
    return Integer.parseInt(settings.get("justonce.http.port"));
  }

  public String brokerUrl() {
    return settings.getOrDefault(
        "justonce.broker.acceptor", "tcp://127.0.0.1:" + settings.get("justonce.broker.port"));
  }

  /** The same under a clock that can be set. */
  public ServerSetup withClock(SkewedClock other) {
    return new ServerSetup(
        name,
        application,
        databaseKind,
        brokerKind,
        settings,
        jvmOptions,
        Optional.of(other),
        disk);
  }

  /** The same with its data and its log on a disk that can be filled. */
  public ServerSetup on(SmallDisk other) {
    return loggingOn(other).with("justonce.data.dir", other.folder().resolve("data").toString());
  }

  /** The same with its log on a disk that can be filled. */
  public ServerSetup loggingOn(SmallDisk other) {
    return new ServerSetup(
            name,
            application,
            databaseKind,
            brokerKind,
            settings,
            jvmOptions,
            clock,
            Optional.of(other))
        .with("log.dir", other.folder().resolve("logs").toString());
  }

  /** The settings under the names that environment variables may have, and what the clock needs. */
  Map<String, String> environment() {
    Map<String, String> environment =
        new TreeMap<>(clock.map(SkewedClock::environment).orElse(Map.of()));
    settings.forEach(
        (setting, value) ->
            environment.put(
                setting.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT), value));
    return environment;
  }
}
