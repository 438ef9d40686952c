package org.justonce.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which names stop the start, with settings that are read as MicroProfile Config does. */
class NearMissesTest {

  private static final String STRIPE = "JUSTONCE_PAYMENT_PROVIDERS_STRIPE_";
  private static final String SHOP = "JUSTONCE_GATEWAY_ROUTES_SHOP_";

  /** Each is a name, or {@code name=value}. The provider stripe and the route shop exist. */
  private static List<String> errors(String... settings) {
    Map<String, String> values =
        new HashMap<>(Map.of(STRIPE + "WEBHOOK_SECRETS", "a", SHOP + "URL", "a"));
    for (String setting : settings) {
      String[] parts = (setting + "=hush").split("=", -1);
      values.put(parts[0], parts[1]);
    }
    return NearMisses.among(
        values.keySet(),
        name ->
            Optional.ofNullable(values.getOrDefault(name, values.get(CheckSettings.variable(name))))
                .filter(value -> !value.isEmpty()));
  }

  @ParameterizedTest
  @CsvSource({
    "JUSTONCE_APPROVAL_THRESHOLD, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONCE_APPROVALS_THRESHOLD, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONCE_APROVAL_THRESHOLDS, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONCE_THRESHOLDS_APPROVAL, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONCE_APPROVAL__THRESHOLDS, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONE_APPROVAL_THRESHOLDS, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUST_ONCE_APPROVAL_THRESHOLDS, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONCEAPPROVAL_THRESHOLDS, JUSTONCE_APPROVAL_THRESHOLDS",
    "JUSTONCE_APPROVAL_LIMITS, JUSTONCE_APPROVAL_DAILY_LIMITS",
    "JUSTONCE_DAILY_LIMITS, JUSTONCE_APPROVAL_DAILY_LIMITS",
    "justonce.approval.threshold, JUSTONCE_APPROVAL_THRESHOLDS",
    "justonce.approval.dailyLimits, JUSTONCE_APPROVAL_DAILY_LIMITS",
    "justonce.approval.daily.limits, justonce.approval.daily-limits",
    "JUSTONCE_TIMEZONE, JUSTONCE_TIME_ZONE",
    "JUSTONCE_DB_HOTS, JUSTONCE_DB_HOST",
    "JUSTONCE_DB_HOSTNAME, JUSTONCE_DB_HOST",
    "JUSTONCE_DATABASE_HOST, JUSTONCE_DB_HOST",
    "JUSTONCE_DB_PASS, JUSTONCE_DB_PASSWORD",
    "JUSTONCE_SECRET_KEYS_FILE, JUSTONCE_SECRETS_KEYS_FILE",
    "JUSTONCE_DB_PASSWORD_FIEL, JUSTONCE_DB_PASSWORD_FILE",
    "JUSTONCE_PAYMENT_PROVIDER_STRIPE_API_KEY, " + STRIPE + "API_KEY",
    "JUSTONCE_PROVIDERS_STRIPE_API_KEY, " + STRIPE + "API_KEY",
    "JUSTONCE_PAYMENT_PROVIDERS_STIRPE_TENANTS, " + STRIPE + "TENANTS",
    "JUSTONCE_PAYMENT_PROVIDERS_MY_BANK_LOOKUP, JUSTONCE_PAYMENT_PROVIDERS_MY_BANK_LOOKUPS",
    STRIPE + "TENANT, " + STRIPE + "TENANTS",
    STRIPE + "READ_TIMEOUT, " + STRIPE + "TIMEOUT",
    "justonce.payment.providers.stripe.apiKey, " + STRIPE + "API_KEY",
    "JUSTONCE_GATEWAY_ROUTE_HOTEL_URL, JUSTONCE_GATEWAY_ROUTES_HOTEL_URL",
    SHOP + "DELIVRY, " + SHOP + "DELIVERY",
    SHOP + "AUHT_URL, " + SHOP + "AUTH_URL"
  })
  void aNearMissNamesTheSettingThatIsMeantAndHidesItsValue(String name, String meant) {
    assertThat(errors(name))
        .singleElement()
        .asString()
        .contains("(did you mean " + meant + "?)")
        .doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JUSTONCE_DB_URL", "JUSTONCE_BROKER_SSL", SHOP + "RETRIES"})
  void anInventedSettingBesideRealOnesIsAnError(String name) {
    assertThat(errors(name)).singleElement().asString().startsWith(name + " is no setting");
  }

  @Test
  void eachSettingWithoutItsLastLetterIsAnError() {
    for (Setting setting : Setting.values()) {
      String name = CheckSettings.variable(setting.key("shop"));
      String shorter = name.substring(0, name.length() - 1);
      assertThat(errors(name)).isEmpty();
      assertThat(errors(shorter)).as(shorter).hasSize(1);
    }
  }

  @Test
  void aFileThatNobodyHasReadIsAnError() {
    assertThat(errors("JUSTONCE_SECRETS_KEYS_FILE"))
        .containsExactly(
            "JUSTONCE_SECRETS_KEYS_FILE is read only by justonce-server.jar: set JUSTONCE_SECRETS_KEYS");
    assertThat(errors("JUSTONCE_SECRETS_KEYS_FILE", "JUSTONCE_SECRETS_KEYS")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "_DB", "_HTTP", "_BROKER", "_GATEWAY_REDIS", "_APPROVAL", "_EU_2"})
  void theVariablesOfAKubernetesServicePass(String service) {
    assertThat(
            errors(
                Stream.of(
                        "_SERVICE_HOST=10.0.0.1",
                        "_SERVICE_PORT=5432",
                        "_SERVICE_PORT_HTTP_ADMIN=5432",
                        "_PORT=tcp://10.0.0.1:5432",
                        "_PORT_5432_TCP=tcp://10.0.0.1:5432",
                        "_PORT_5432_TCP_PROTO=tcp",
                        "_PORT_5432_TCP_PORT=5432",
                        "_PORT_53_UDP_ADDR=10.0.0.1")
                    .map(variable -> "JUSTONCE" + service + variable)
                    .toArray(String[]::new)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PATH",
        "DB_HOST",
        "JUSTONCE",
        "JUSTONCE_",
        "JUSTICE_DB_HOST",
        "JUSTONCE_URL",
        "JUSTONCE_HOST",
        "JUSTONCE_PORT",
        "JUSTONCE_HOME",
        "JUSTONCE_VERSION",
        "JUSTONCE_API_KEY",
        "JUSTONCE_APPROVAL_THRESHOLD=",
        SHOP + "2_URL",
        SHOP + "API_URL",
        SHOP + "AUTO_URL " + SHOP + "AUTO_TIMEOUT",
        STRIPE + "EU_WEBHOOK_SECRETS " + STRIPE + "EU_API_KEY"
      })
  void otherNamesPass(String names) {
    assertThat(errors(names.split(" ", -1))).isEmpty();
  }

  @Test
  void theVariablesOfTheManualTheExamplesAndTheChartPass() throws IOException {
    Pattern variable = Pattern.compile("\\bJUSTONCE_[A-Z0-9_]*[A-Z0-9]\\b");
    Set<String> names = new TreeSet<>();
    for (String folder : List.of("src/docs", "src/helm", "src/other-servers", "src/demo")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          variable
              .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
              .results()
              .map(MatchResult::group)
              .forEach(name -> names.add(name.replaceFirst("_FILE$", "")));
        }
      }
    }

    assertThat(names).contains("JUSTONCE_GIT", "JUSTONCE_BROKER_URL");
    assertThat(names).flatMap(NearMissesTest::errors).isEmpty();
  }

  /** A removed setting has its own error if it mattered, and else none. */
  @Test
  void theSettingsOfTheLastReleasePass() throws IOException {
    List<String> keys =
        Files.readAllLines(Path.of("src/test/resources/released/schema-84/names.txt")).stream()
            .filter(name -> name.matches("justonce(\\.(?!justonce)[a-z-]+){2,}"))
            .toList();

    assertThat(keys).hasSizeGreaterThan(100).flatMap(NearMissesTest::errors).isEmpty();
  }
}
