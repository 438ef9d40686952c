package org.justonce.messaging.jms;

import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.messaging.ConsumedQueue;

/**
 * Resolves the names of the queues and the topic. Each name has its own setting, and is prefixed
 * with {@code justonce.messages.prefix}.
 */
public final class Destinations {
  private final Function<String, Optional<String>> settings;

  /** Uses the given function to look up settings by name. */
  public Destinations(Function<String, Optional<String>> settings) {
    this.settings = settings;
  }

  /** Uses the application's configuration. */
  public static Destinations configured() {
    Config config = ConfigProvider.getConfig();
    return new Destinations(name -> config.getOptionalValue(name, String.class));
  }

  /**
   * Returns the queue of a consumer such as {@code orders}: {@code justonce.messages.orders-queue},
   * by default {@code justonce.orders}.
   */
  public ConsumedQueue queue(String consumer) {
    return new ConsumedQueue(
        consumer,
        prefix()
            + settings
                .apply("justonce.messages." + consumer + "-queue")
                .orElse("justonce." + consumer));
  }

  /** Returns the topic for events; empty if no events are published. */
  public Optional<String> topic() {
    return settings.apply("justonce.outbox.topic").map(prefix()::concat);
  }

  /** Returns the dead-letter queue's name. A name built from the queue's already has the prefix. */
  public String deadLetters(ConsumedQueue queue) {
    String pattern = deadLetterPattern();
    return hasOwnDeadLetterQueues() ? queue.deadLetters(pattern) : prefix() + pattern;
  }

  /** Whether each destination has a dead-letter queue of its own. */
  public boolean hasOwnDeadLetterQueues() {
    return deadLetterPattern().contains("{queue}");
  }

  private String deadLetterPattern() {
    return settings.apply("justonce.messages.dead-letter-queue").orElse("DLQ");
  }

  private String prefix() {
    return settings.apply("justonce.messages.prefix").orElse("");
  }
}
