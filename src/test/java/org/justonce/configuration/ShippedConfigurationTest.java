package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/**
 * Lists the shipped values that the servers of many tests replace, since each can hide a fault from
 * all of them. A value that one test sets for its own server is not listed. {@code ShippedFilesIT}
 * does the same for the files of {@code liberty/}.
 */
class ShippedConfigurationTest {

  private static final Path TESTS = Path.of("src/test/java/org/justonce");

  /** What sets up the servers and databases that tests share or start from. */
  private static final List<Path> SOURCES =
      List.of(
          TESTS.resolve("it/rig/ServerSetup.java"),
          TESTS.resolve("it/rig/ServerFolder.java"),
          TESTS.resolve("it/rig/AppServer.java"),
          TESTS.resolve("it/rig/TestBed.java"),
          TESTS.resolve("it/rig/GatewayFixture.java"),
          TESTS.resolve("it/rig/Postgres.java"),
          TESTS.resolve("it/servers/PackagedServer.java"),
          TESTS.resolve("incontainer/ServerExtension.java"),
          Path.of("src/test/resources/arquillian.xml"));

  /**
   * Values that are replaced for one reason.
   *
   * @param shippedIn a test that runs with the shipped values
   */
  private record Replacement(String reason, String shippedIn, String names) {}

  private static final String VALUES = "it/servers/ShippedValuesIT";
  private static final String JAR = "it/servers/ServerJarIT";

  private static final List<Replacement> REPLACEMENTS =
      List.of(
          new Replacement(
              "each server has its own addresses",
              JAR,
              "db.host db.port db.name db.user broker.port"),
          new Replacement("tests need API keys", "it/servers/ShippedArchiveIT", "dev-data"),
          new Replacement(
              "a dead letter would take two and a half minutes",
              VALUES,
              "broker.redelivery-delay broker.redelivery-multiplier broker.max-delivery-attempts"),
          new Replacement("all wrong keys come from one address", VALUES, "login.max-failures"),
          new Replacement(
              "tests wait for these jobs",
              VALUES,
              "order.expiry-interval order.history-purge-interval idempotency.purge-interval"),
          new Replacement(
              "tests hold requests and locks, however slow the machine is",
              VALUES,
              "idempotency.admission-wait idempotency.lease db.lock.timeout db.socket.seconds *.timeout"),
          new Replacement(
              "the gateway's tests reach the limits and the store",
              VALUES,
              "http.max-request-bytes idempotency.max-response-bytes idempotency.cache-bytes"),
          new Replacement(
              "single routes and providers have these options",
              VALUES,
              "*.delivery *.key-required *.max-concurrent *.auth-header *.harmless-statuses"
                  + " *.replay-cookies *.lookups"),
          new Replacement(
              "servers start sooner, and several fit the machine",
              VALUES,
              "-Xms -Xmx -Xmn -Xshare MetaspaceSize TieredStopAtLevel ReservedCodeCacheSize"
                  + " UseParallelGC UseSerialGC UseTransparentHugePages CICompilerCount"
                  + " UnlockDiagnosticVMOptions BytecodeVerificationRemote"),
          new Replacement(
              "PostgreSQL serves many nodes, a library host with XA, TLS and statistics",
              "it/servers/ComposeIT",
              "max_connections max_prepared_transactions shared_preload_libraries"
                  + " ssl ssl_cert_file ssl_key_file"),
          new Replacement(
              "these restore the defaults of PostgreSQL", JAR, "fsync synchronous_commit"),
          new Replacement(
              "these only tell Arquillian how to watch its server",
              VALUES,
              "serverStartTimeout appDeployTimeout appUndeployTimeout outputToConsole"));

  @Test
  void eachValueThatTheTestsReplaceIsListed() throws IOException {
    Set<String> replaced = new TreeSet<>();
    for (Path source : SOURCES) {
      replaced.addAll(replacedIn(Files.readString(source)));
    }

    assertThat(replaced)
        .as("Run the shipped value instead, or list the replacement with a test of that value")
        .contains("idempotency.lease", "*.timeout", "-Xmx", "max_connections", "appDeployTimeout")
        .isSubsetOf(
            REPLACEMENTS.stream().flatMap(each -> Stream.of(each.names().split(" ", -1))).toList());
  }

  @Test
  void eachReplacementHasATestOfTheShippedValue() {
    for (Replacement replacement : REPLACEMENTS) {
      assertThat(TESTS.resolve(replacement.shippedIn() + ".java"))
          .as(replacement.reason())
          .exists();
    }
  }

  /** The tests' server is a copy of the one that the build makes, without its bootstrap file. */
  @Test
  void theBuildGivesServersNoOtherValuesThanBootstrapProperties() throws IOException {
    assertThat(
            Files.readString(Path.of("pom.xml")) + Files.readString(Path.of("src/server/pom.xml")))
        .doesNotContainPattern("<liberty\\.(var|defaultVar|env|jvm)\\.|<jvmOptions|<JUSTONCE_");
  }

  private static List<String> replacedIn(String source) {
    Stream<String> settings =
        find("(?i)\\bjustonce[._]([a-z][\\w.-]*)", source)
            .flatMap(name -> withDefault(CheckSettings.variable("justonce." + name)).stream());
    Stream<String> ofRoutesAndProviders =
        find("\\((?:prefix|routes) \\+[^,]*?([a-z-]+)\",", source)
            .flatMap(
                name ->
                    Stream.of("JUSTONCE_GATEWAY_ROUTES_A_", "JUSTONCE_PAYMENT_PROVIDERS_A_")
                        .flatMap(
                            prefix -> withDefault(prefix + CheckSettings.variable(name)).stream()));
    return Stream.of(
            settings,
            ofRoutesAndProviders,
            find("(-X(?:m[snx]|share))", source),
            find("-XX:[+-]?(\\w+)", source),
            find("setServerConfig\\(\"(\\w+)", source),
            find("<property name=\"(\\w+)", source))
        .flatMap(names -> names)
        .toList();
  }

  /** The setting's short name, if there is a default that a value would replace. */
  private static Optional<String> withDefault(String variable) {
    return Setting.ofVariable(variable)
        .filter(setting -> setting.defaultValue() != null)
        .map(setting -> setting.key().replaceFirst(".*<name>", "*").replace("justonce.", ""));
  }

  private static Stream<String> find(String regex, String source) {
    return Pattern.compile(regex).matcher(source).results().map(found -> found.group(1));
  }
}
