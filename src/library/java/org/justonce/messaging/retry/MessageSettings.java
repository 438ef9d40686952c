package org.justonce.messaging.retry;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Keeps an application from starting whose settings of incoming messages cannot be honoured, since
 * the first message would be too late to find out.
 */
@ApplicationScoped
@Singleton
@Startup
public class MessageSettings {

  @Inject
  @ConfigProperty(name = "justonce.messages.store-wait")
  private Optional<Duration> storeWait;

  /** For the container. */
  public MessageSettings() {}

  /** As configured. */
  MessageSettings(Optional<Duration> storeWait) {
    this.storeWait = storeWait;
  }

  @PostConstruct
  void check() {
    if (storeWait.filter(Duration::isNegative).isPresent()) {
      throw new IllegalArgumentException("justonce.messages.store-wait must not be negative");
    }
  }
}
