package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher's validation of settings before the server starts. */
class StartCheckTest {

  static Settings settings(String... namesAndValues) {
    Map<String, String> environment = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      environment.put(Settings.variable(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return Settings.of(environment, new Properties());
  }

  @ParameterizedTest
  @CsvSource({
    "node-name, a, plain derby embedded",
    "db.host, ' ', plain derby embedded",
    "db.password, a, plain postgres embedded",
    "broker.host, a, plain derby remote",
    "http.keystore, a, tls derby embedded"
  })
  void theKindsOfHttpDatabaseAndBrokerFollowFromTheSettings(
      String name, String value, String kinds) {
    Settings settings = settings(name, value);
    assertThat(
            String.join(" ", settings.httpKind(), settings.databaseKind(), settings.brokerKind()))
        .isEqualTo(kinds);
  }

  @Test
  void aRemovedValueStopsTheStartAsAVariableAndAsASystemProperty() {
    Properties options = new Properties();
    options.setProperty("justonce.messages.correlate-by", "both");
    for (Settings settings :
        List.of(settings("messages.correlate-by", "both"), Settings.of(Map.of(), options))) {
      assertThatThrownBy(() -> StartCheck.verify(settings))
          .hasMessageContainingAll(
              "JUSTONCE_MESSAGES_CORRELATE_BY is 'both', which was removed", "Set it to");
    }
  }

  @Test
  void anEmptyConnectionFactorySettingIsPassedOnUnlikeOtherEmptySettings() {
    String name = "outbox.transacted-factory";
    Settings settings = settings(name, "", "outbox.topic", "");

    assertThat(SettingRules.errors(settings)).isEmpty();
    assertThat(settings.serverEnvironment())
        .containsEntry(Settings.variable(name), "")
        .doesNotContainKey(Settings.variable("outbox.topic"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"5/s", "0", "2.5", "acme", "acme=", "100,", "100;200", "1000000"})
  void aMalformedRateLimitIsReported(String limit) {
    assertThat(SettingRules.errors(settings("idempotency.rate-limit", limit)))
        .singleElement()
        .asString()
        .startsWith("JUSTONCE_IDEMPOTENCY_RATE_LIMIT is '" + limit + "', but must be");
  }

  @ParameterizedTest
  @ValueSource(strings = {"100", "acme=500", "100, acme=500,a=b=1", "999999"})
  void aRateLimitIsForAllTenantsOrForNamedOnes(String limit) {
    assertThat(SettingRules.errors(settings("idempotency.rate-limit", limit))).isEmpty();
  }

  @Test
  void aSystemPropertyOverridesTheEnvironment() {
    Properties options = new Properties();
    options.setProperty("justonce.http.port", "2");
    assertThat(Settings.of(Map.of("JUSTONCE_HTTP_PORT", "1"), options).port()).isEqualTo("2");
  }

  @Test
  void allErrorsAreReportedInOneLineWithoutSecrets() {
    Settings settings =
        settings(
            "http.port",
            "8\n0",
            "broker.host",
            "tcp://user:hush@127.0.0.1",
            "bootstrap.ops-key",
            "hush",
            "idempotency.lease",
            "PT3.5S",
            "payment.providers.my-bank.timeout",
            "PT21S",
            "payment.providers.my-bank.webhook-secrets",
            "whsec_hush",
            "payment.providers.stripe.api-key",
            "sk_hush",
            "payment.providers.stripe.webhook-secrets",
            "whsec_hush",
            "http.keystore",
            "pom.xml",
            "http.keystore.password",
            "hush");

    assertThatThrownBy(() -> StartCheck.verify(settings))
        .hasMessageContainingAll(
            "JUSTONCE_HTTP_PORT is '8 0', but must be a whole number from 1 to 65535",
            "JUSTONCE_BROKER_HOST has another form",
            "JUSTONCE_BROKER_USER is not set",
            "MY_BANK_WEBHOOK_SECRETS has another form",
            "JUSTONCE_BROKER_PASSWORD is not set",
            "JUSTONCE_BOOTSTRAP_OPS_KEY has another form (4 characters)",
            "JUSTONCE_IDEMPOTENCY_LEASE is 'PT3.5S'",
            "JUSTONCE_PAYMENT_PROVIDERS_MY_BANK_TIMEOUT is 'PT21S'",
            "JUSTONCE_HTTP_KEYSTORE is 'pom.xml'")
        .hasMessageNotContainingAny("hush", "STRIPE", "\n");
  }

  @Test
  void aPortInUseIsATemporaryFailure() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Settings settings = settings("http.port", String.valueOf(socket.getLocalPort()));
      assertThatThrownBy(() -> StartCheck.verify(settings))
          .hasMessageContaining(socket.getLocalPort() + ", which must be a free port")
          .isInstanceOfSatisfying(
              StartFailure.class, failure -> assertThat(failure.exitStatus()).isOne());
    }
  }

  /** Adds an invalid HTTP port, so that the check always fails and binds no port. */
  private static AbstractThrowableAssert<?, ?> assertThatStartFailure(String... namesAndValues) {
    Settings settings =
        settings(
            Stream.concat(Stream.of("http.port", "x"), Stream.of(namesAndValues))
                .toArray(String[]::new));
    return assertThatThrownBy(() -> StartCheck.verify(settings))
        .hasMessageContaining("JUSTONCE_HTTP_PORT is 'x'");
  }

  @Test
  void aFolderThatCannotBeCreatedIsReportedWithTheOtherErrors() {
    assertThatStartFailure("data.dir", "pom.xml/data")
        .hasMessageContainingAll("JUSTONCE_DATA_DIR is '", "pom.xml is no folder");
  }

  @Test
  void anUnwritableDataFileIsReported(@TempDir Path folder) throws IOException {
    Path table = Files.createFile(Files.createDirectory(folder.resolve("derby")).resolve("c1.dat"));
    Settings settings = settings("data.dir", folder.toString());

    assertThat(DataFolderCheck.accessError(settings)).isEmpty();
    assertThat(DataFolderCheck.accessError(settings, path -> !path.equals(table)).orElseThrow())
        .contains("no permission for " + table);
  }

  @Test
  void allErrorsInTheDataFolderAreReportedTogether(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("database-kind"), "postgres");
    Files.createDirectory(folder.resolve("wlp"));
    Path operatorFile = Files.createDirectory(folder.resolve("config")).resolve("proxy.xml");
    Files.writeString(operatorFile, "<server><cut");

    assertThatStartFailure("data.dir", folder.toString())
        .hasMessageContainingAll(
            "last used with postgres", "no folder wlp", operatorFile + " must be XML");
  }

  @Test
  void missingDatabaseCertificatesAreReported() {
    assertThatStartFailure(
            "db.password", "a", "db.ssl-mode", "verify-full", "db.ssl-root-cert", "no.pem")
        .hasMessageContaining("JUSTONCE_DB_SSL_ROOT_CERT is 'no.pem'");
  }

  @Test
  void aWindowsLineEndIsReportedEvenInAPassword() {
    assertThatStartFailure("db.password", "hush\r")
        .hasMessageContaining("JUSTONCE_DB_PASSWORD ends with a carriage return")
        .hasMessageNotContaining("hush");
  }

  @Test
  void aBrokerPasswordRequiresAHostUnlessTheBrokerIsEmbedded() {
    assertThatStartFailure("broker.password", "a")
        .hasMessageContaining("JUSTONCE_BROKER_HOST is not set");
    assertThatStartFailure("broker.password", "a", "broker.kind", "embedded")
        .hasMessageNotContaining("BROKER");
  }

  @Test
  void aMisspeltVariableOrPropertyStopsTheStart() {
    assertThatStartFailure("approval.threshold", "500 EUR")
        .hasMessageContaining("did you mean JUSTONCE_APPROVAL_THRESHOLDS?");
    assertThatStartFailure("secret.keys.file", "keys.txt")
        .hasMessageContaining("did you mean JUSTONCE_SECRETS_KEYS_FILE?");
    Properties properties = new Properties(System.getProperties());
    properties.setProperty("justone.db.host", "a");
    assertThat(SettingRules.errors(Settings.of(Map.of(), properties)))
        .containsExactly(
            "JUSTONE_DB_HOST is no setting (did you mean JUSTONCE_DB_HOST?): correct or remove it");
  }

  @Test
  void theVariablesOfKubernetesServicesAreNoSettings() {
    String address = "tcp://10.0.0.1:1";
    Settings settings =
        settings("port", address, "db.port", address, "http.port", address, "db.service.host", "a");

    assertThat(SettingRules.errors(settings)).isEmpty();
    assertThat(settings.variables()).isEmpty();
  }
}
