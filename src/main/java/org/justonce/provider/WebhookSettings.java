package org.justonce.provider;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.setting.Setting;

/**
 * How callbacks of any provider are taken.
 *
 * @param tolerance how far the time of a delivery may be from now
 * @param maxConcurrent how many take effect at once on a node
 */
public record WebhookSettings(Duration tolerance, int maxConcurrent) {

  /**
   * Reads the settings.
   *
   * @throws IllegalArgumentException when one is wrong; the message names it
   */
  static WebhookSettings read(Function<String, Optional<String>> settings) {
    return new WebhookSettings(
        Duration.parse(Setting.WEBHOOK_TOLERANCE.read(settings)),
        Integer.parseInt(Setting.WEBHOOK_MAX_CONCURRENT.read(settings)));
  }
}
