package org.justonce.messaging;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Limits concurrent deliveries, so that all queues together use no more database connections than
 * one queue may. Further deliveries wait without a connection. Without the setting there is no
 * limit.
 */
@ApplicationScoped
class ConsumerBulkhead {

  @Inject
  @ConfigProperty(name = "justonce.messages.sessions")
  private Optional<Integer> maxSessions;

  private Semaphore permits;

  @PostConstruct
  void createPermits() {
    permits = new Semaphore(maxSessions.orElse(Integer.MAX_VALUE), true);
  }

  /** Runs the work once a permit is free. Transaction: none; the work begins its own. */
  void run(Runnable work) {
    permits.acquireUninterruptibly();
    try {
      work.run();
    } finally {
      permits.release();
    }
  }
}
