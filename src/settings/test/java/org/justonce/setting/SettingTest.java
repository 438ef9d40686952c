package org.justonce.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.fixture.ProductSources;

/** Tests the table of settings, and that the manual, the libraries and the server agree with it. */
class SettingTest {

  private static final Set<Setting> UNDOCUMENTED =
      Set.of(Setting.EFFECTS_IN_TRANSACTIONS, Setting.START_CHECK, Setting.APPROVAL_STRICT);

  private final Map<String, Setting> byKey =
      Stream.of(Setting.values()).collect(Collectors.toMap(Setting::key, setting -> setting));

  @ParameterizedTest
  @EnumSource
  void eachSettingIsFoundByItsEnvironmentVariableAndHasAValidDefault(Setting setting) {
    String variable =
        setting.key().replace("<name>", "my-bank").toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");

    assertThat(Setting.ofVariable(variable)).contains(setting);
    assertThat(setting.read(key -> Optional.ofNullable(setting.defaultValue())))
        .isEqualTo(setting.read(key -> Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({
    "LOGIN_MAX_FAILURES, 1, 0",
    "LOGIN_FAILURE_WINDOW, PT1S, PT0.9S",
    "LOGIN_FAILURE_WINDOW, P1D, P2D",
    "REDELIVERY_DELAY, PT0S, PT-1S",
    "REDELIVERY_MULTIPLIER, 1.0, 0.9",
    "REDELIVERY_MULTIPLIER, 2, NaN",
    "WEBHOOK_TOLERANCE, PT24H, PT24H0.1S",
    "WEBHOOK_TOLERANCE, PT5M, 5m",
    "WEBHOOK_MAX_CONCURRENT, 2147483647, 2147483648",
    "LOGIN_MAX_FAILURES, 2147483647, -1",
    "BROKER_ID_CACHE_SIZE, 1, 0",
    "MAX_DELIVERY_ATTEMPTS, 1, 0",
    "MAX_DELIVERY_ATTEMPTS, 10, -1",
    "WEBHOOK_TOLERANCE, PT1S, PT0.9S",
    "WEBHOOK_TOLERANCE, PT1S, PT0S",
    "WEBHOOK_TOLERANCE, PT5M, -PT5M",
    "WEBHOOK_TOLERANCE, PT5M, ''",
    "WEBHOOK_MAX_CONCURRENT, 1, 0",
    "WEBHOOK_MAX_CONCURRENT, 1, -1",
    "WEBHOOK_MAX_CONCURRENT, 1, 1.5",
    "WEBHOOK_MAX_CONCURRENT, 8, many",
    "WEBHOOK_MAX_CONCURRENT, 8, ''",
    "TIME_ZONE, Europe/Berlin, Berlin"
  })
  void anInvalidValueIsRejectedWithTheSettingsName(
      Setting setting, String validValue, String invalidValue) {
    assertThat(setting.read(key -> Optional.of(" " + validValue))).isEqualTo(validValue);
    assertThatThrownBy(() -> setting.read(key -> Optional.of(invalidValue)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(setting.key() + " is '" + invalidValue + "', but must be ");
  }

  @ParameterizedTest
  @CsvSource({
    "justonce.messages.correlate-by, both",
    "JUSTONCE_MESSAGES_CORRELATE_BY, auto",
    "justonce_messages_correlate_by, both"
  })
  void aRemovedValueIsFoundInAnySpellingAndItsErrorNamesTheStep(String name, String value) {
    Function<String, Optional<String>> values =
        key -> Optional.of(value).filter(_ -> key.equals(Setting.CORRELATE_BY.key()));
    String error =
        "justonce.messages.correlate-by is '%s', which was removed: a request gets one reply. Set it to the id that your senders wait for: JMSMessageID or messageId"
            .formatted(value);

    assertThat(Setting.removedAmong(List.of("PATH", "justonce.db.host", name), values))
        .containsExactly(error);
    assertThatThrownBy(() -> Setting.CORRELATE_BY.read(values)).hasMessage(error);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "0, 1", "true, 0"})
  void approvalsThatAreNotStrictStopTheStart(String value, int errors) {
    assertThat(Setting.removedAmong(List.of("JUSTONCE_APPROVAL_STRICT"), _ -> Optional.of(value)))
        .hasSize(errors)
        .allMatch(error -> error.endsWith("Remove the setting"));
  }

  @Test
  void aRemovedValueThatIsOverriddenStopsNothing() {
    Map<String, String> values =
        Map.of(
            "JUSTONCE_MESSAGES_CORRELATE_BY", "both",
            "justonce.messages.correlate-by", "messageId");

    assertThat(Setting.removedAmong(values.keySet(), key -> Optional.ofNullable(values.get(key))))
        .isEmpty();
  }

  /** A cell of the manual may have more text after the default or the limits. */
  @Test
  void theManualListsEachSettingWithItsDefaultAndLimits() throws IOException {
    List<MatchResult> rows =
        find(
            "(?m)^\\| `(justonce[^`]+)`[ ◆]*\\|[^|\\n]*\\|([^|\\n]*)\\|([^|\\n]*)\\|$",
            Path.of("src/docs/reference/settings.md"));

    assertThat(rows)
        .extracting(row -> byKey.get(row.group(1)))
        .containsExactlyInAnyOrderElementsOf(EnumSet.complementOf(EnumSet.copyOf(UNDOCUMENTED)));
    assertThat(rows)
        .allSatisfy(
            row -> {
              Setting setting = byKey.get(row.group(1));
              if (setting.defaultValue() != null) {
                assertThat(row.group(2))
                    .as(setting.key())
                    .startsWith(" `" + setting.defaultValue() + "`");
              }
              assertThat(row.group(3).replace("`", ""))
                  .as(setting.key())
                  .startsWith(" " + documentedLimits(setting.rule()));
            });
  }

  private static String documentedLimits(Rule rule) {
    return rule.requirement()
        .replaceFirst("^(a text|a whole number( from|,) |an ISO 8601 duration (from|of) )", "")
        .replace(" to " + Long.MAX_VALUE, " or more");
  }

  /** The WAR changes some defaults of the libraries in its own properties. */
  @Test
  void theLibrariesAndTheServerHaveTheSameDefaults() throws IOException {
    List<MatchResult> warDefaults =
        find("(?m)^(justonce[^=]+)=(.*)", Path.of("src/server/resources/META-INF"));
    List<MatchResult> defaults = new ArrayList<>();
    for (Path folder : ProductSources.JAVA_FOLDERS) {
      defaults.addAll(find("name = \"(justonce[^\"]+)\",\\s+defaultValue = \"([^\"]*)\"", folder));
    }
    defaults.removeIf(
        match ->
            warDefaults.stream().anyMatch(override -> override.group(1).equals(match.group(1))));
    defaults.addAll(warDefaults);
    defaults.addAll(
        find("name=\"(justonce[^\"]+)\" defaultValue=\"([^\"]*)\"", Path.of("liberty")));

    assertThat(defaults)
        .hasSizeGreaterThan(50)
        .allSatisfy(
            match -> {
              assertThat(byKey).containsKey(match.group(1));
              assertThat(byKey.get(match.group(1)).defaultValue())
                  .as(match.group(1))
                  .isIn(null, match.group(2));
            });
  }

  private static List<MatchResult> find(String regex, Path root) throws IOException {
    List<MatchResult> matches = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Pattern.compile(regex).matcher(Files.readString(file)).results().forEach(matches::add);
      }
    }
    return matches;
  }
}
