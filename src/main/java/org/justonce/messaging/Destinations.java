package org.justonce.messaging;

import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The names of queues and topic at the broker: each its own setting, after {@code
 * justonce.messages.prefix}.
 */
public final class Destinations {
  private final Function<String, Optional<String>> settings;

  /** By these settings. */
  public Destinations(Function<String, Optional<String>> settings) {
    this.settings = settings;
  }

  /** By the settings of the application. */
  public static Destinations configured() {
    Config config = ConfigProvider.getConfig();
    return new Destinations(name -> config.getOptionalValue(name, String.class));
  }

  /**
   * Of a consumer such as {@code orders}: {@code justonce.messages.orders-queue}, by default {@code
   * justonce.orders}.
   */
  public ConsumedQueue queue(String consumer) {
    return new ConsumedQueue(
        consumer,
        prefix()
            + settings
                .apply("justonce.messages." + consumer + "-queue")
                .orElse("justonce." + consumer));
  }

  /** Of the events; empty when none are sent. */
  public Optional<String> topic() {
    return settings.apply("justonce.outbox.topic").map(prefix()::concat);
  }

  /**
   * Where the dead letters of a queue are. A name that is made from the queue's has the prefix in
   * that.
   */
  public String deadLetters(ConsumedQueue queue) {
    String pattern = settings.apply("justonce.messages.dead-letter-queue").orElse("DLQ");
    return pattern.contains("{queue}") ? queue.deadLetters(pattern) : prefix() + pattern;
  }

  private String prefix() {
    return settings.apply("justonce.messages.prefix").orElse("");
  }
}
