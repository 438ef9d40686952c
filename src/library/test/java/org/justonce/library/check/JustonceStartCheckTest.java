package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.container.SetupException;
import org.justonce.fixture.Proxies;

/** Tests which settings stop the start of an application. */
class JustonceStartCheckTest {

  private static final String SETTING = "justonce.idempotency.compatibility";
  private static final String ANONYMOUS_KEYS = "justonce.idempotency.anonymous-keys";

  private static void check(Map<String, String> settings) {
    JustonceStartCheck.requireNoRemovedSetting(
        Proxies.of(
            Config.class, (_, _, arguments) -> Optional.ofNullable(settings.get(arguments[0]))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.0.0", "1.1.0", "2.0.0", "none"})
  void theCompatibilitySettingStopsTheStartAndNamesTheStep(String value) {
    assertThatThrownBy(() -> check(Map.of(SETTING, value)))
        .isInstanceOf(SetupException.class)
        .hasMessageContainingAll(SETTING, "remove the setting", "upgrade.md#upgrade-the-library");
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "FALSE", "0", "off"})
  void forbiddingAnonymousKeysStopsTheStartAndNamesTheStep(String value) {
    assertThatThrownBy(() -> check(Map.of(ANONYMOUS_KEYS, value)))
        .isInstanceOf(SetupException.class)
        .hasMessageContainingAll(ANONYMOUS_KEYS, "your own filter", "remove the setting");
  }

  @Test
  void allowingAnonymousKeysDoesNot() {
    assertThatCode(() -> check(Map.of(ANONYMOUS_KEYS, "true"))).doesNotThrowAnyException();
  }

  @Test
  void otherSettingsDoNot() {
    assertThatCode(() -> check(Map.of("justonce.idempotency.retention", "PT1H")))
        .doesNotThrowAnyException();
  }
}
