package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Ports;

/** Tests what the {@code check} command says without a database or broker. */
class SettingsCheckCommandTest {

  private static final String OIDC =
      "oidc.issuer https://127.0.0.1:1 oidc.client-id a oidc.client-secret hush ";

  @TempDir private Path folder;

  private CheckRun check(String... settings) {
    return CheckRun.of(folder.resolve("data"), List.of(), settings);
  }

  @Test
  void theEmbeddedDatabaseAndBrokerAreNotCreated() {
    CheckRun run = check();

    run.passed();
    assertThat(run.lines("skipped"))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("database: the embedded"),
            line -> assertThat(line).startsWith("broker: the embedded"));
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        OIDC + "oidc.groups staff=boss | 1 | sign-on: justonce.oidc.groups has 'staff=boss'",
        "oidc.issuer https://a:hush@b | 78 | settings: JUSTONCE_OIDC_ISSUER",
        "login.keys false | 1 | sign-on: justonce.login.keys=false needs",
        "approval.thresholds 500 | 1 | approvals: justonce.approval.thresholds has '500'",
        "approval.daily-limits EUR | 1 | approvals: justonce.approval.daily-limits",
        "secrets.keys hush | 1 | secrets: justonce.secrets.keys must have",
        "endpoints.allowed-networks 10.0.0.0/99 | 1 | webhooks: justonce.endpoints.allowed-networks",
        "payment.providers.stripe.api-key pk_hush | 1 | provider stripe: justonce.payment.providers.stripe.api-key",
        "payment.providers.a-b.url http://127.0.0.1:1 payment.providers.a-b.type x | 1 | provider a-b: justonce.payment.providers.a-b.type must be one of generic, stripe",
        "payment.providers.a.webhook-secrets hush | 78 | settings: JUSTONCE_PAYMENT_PROVIDERS_A_WEBHOOK_SECRETS",
        "gateway.routes.shop.secret hush | 1 | gateway: justonce.gateway.routes.shop.url must be set",
        "gateway.redis.url redis://:hush@127.0.0.1:1 | 1 | gateway: justonce.gateway.store must be set",
        "messages.correlate-by both | 78 | settings: JUSTONCE_MESSAGES_CORRELATE_BY is 'both', which was removed",
        "payment.providers.stripe.api-key sk_hush payment.providers.stripe.webhook-secrets whsec_hush payment.providers.stripe.account acct_1 | 1 | provider stripe: justonce.payment.providers.stripe.open-on must be set",
        "db.kind mysql | 78 | settings: JUSTONCE_DB_KIND is 'mysql'",
        "db.port 1 | 78 | settings: JUSTONCE_DB_PASSWORD is not set",
        "db.port x db.password hush | 78 | settings: JUSTONCE_DB_PORT is 'x'",
        "broker.port 1 broker.user a | 78 | settings: JUSTONCE_BROKER_PASSWORD is not set",
        "broker.port 1 broker.user a broker.password hush broker.connection-parameters trustStorePassword=hush;x | 1 | broker: JUSTONCE_BROKER_HOST must be"
      })
  void aWrongSettingFailsOnceAndShowsNoSecret(String settings, int status, String line) {
    CheckRun run = check(settings.split(" "));

    assertThat(run.failure()).startsWith(line);
    assertThat(run.status()).isEqualTo(status);
    assertThat(run.lines()).noneMatch(text -> text.contains("hush"));
  }

  @Test
  void validSettingsOfEachFeaturePassAndShowNoSecret() {
    String settings =
        OIDC
            + "oidc.groups staff=ops login.keys false gateway.routes.shop.url http://127.0.0.1:1"
            + " payment.providers.stripe.api-key sk_live_hush"
            + " payment.providers.stripe.webhook-secrets whsec_hush"
            + " payment.providers.bank.webhook-secrets whsec_"
            + "hush".repeat(8);

    assertThat(check(settings.split(" ")).passed())
        .contains(
            "through https://127.0.0.1:1", "routes [shop]", "provider stripe", "provider bank")
        .doesNotContain("hush");
  }

  @Test
  void allProblemsAreReportedInOneRun() {
    String settings =
        "http.threads 0 db.pool.size 1 approval.thresholds x secrets.keys x db.password x"
            + " payment.providers.stripe.api-key pk_1 payment.providers.b.url http://127.0.0.1:1"
            + " payment.providers.b.type x broker.user x broker.password x"
            + " db.port %d broker.port %d".formatted(Ports.free(), Ports.free());

    CheckRun run = check(settings.split(" "));

    assertThat(run.lines("FAILED"))
        .extracting(line -> line.split("[ :]", -1)[0])
        .containsExactly(
            "settings",
            "settings",
            "approvals",
            "provider",
            "provider",
            "database",
            "secrets",
            "broker");
    assertThat(run.lines("skipped"))
        .extracting(line -> line.split(":", -1)[0])
        .containsExactly("rights", "migrations", "queues");
  }

  @Test
  void aMisspeltVariableFailsAndAnyOtherIsAWarning() {
    CheckRun run = check("db.hots", "a", "url", "a");

    assertThat(run.failure()).contains("JUSTONCE_DB_HOTS", "did you mean JUSTONCE_DB_HOST?");
    assertThat(run.status()).isEqualTo(78);
    assertThat(run.lines("warning"))
        .containsExactly("settings: JUSTONCE_URL is unknown and ignored");
  }

  @Test
  void aRemovedSettingThatHadNoEffectIsOnlyAWarning() {
    assertThat(check("outbox.senders", "4", "outbox.async-factory", "jms/a").passed())
        .contains("JUSTONCE_OUTBOX_SENDERS is unknown", "JUSTONCE_OUTBOX_ASYNC_FACTORY is unknown");
  }

  @Test
  void developmentDataNeedsLoopback() {
    assertThat(check("dev-data", "true").passed()).contains("development data");
    assertThat(
            check("dev-data", "true", "broker.kind", "remote", "broker.acceptor", "tcp://0.0.0.0:1")
                .lines("FAILED"))
        .anyMatch(line -> line.matches("development data: .*listens on '0.0.0.0'.*"));
  }

  @Test
  void aPortThatAnotherProgramUsesFailsAlthoughANodeHasRunInTheFolder() throws IOException {
    Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("lock"));
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CheckRun run = check("http.port", "" + other.getLocalPort());

      assertThat(run.failure()).startsWith("ports:").contains("must be a free port");
      assertThat(run.status()).isEqualTo(1);
    }
  }

  @Test
  void theDataFolderIsCheckedAsAtTheStart() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("data")).resolve("database-kind"), "postgres");

    assertThat(check().failure()).startsWith("data folder:").contains("last used with postgres");
  }
}
