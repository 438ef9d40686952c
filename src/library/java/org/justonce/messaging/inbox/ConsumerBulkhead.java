package org.justonce.messaging.inbox;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Caps the concurrent message deliveries of all queues at {@code justonce.messages.sessions}, if
 * set, to save database connections. Further deliveries wait without a connection.
 */
@ApplicationScoped
public class ConsumerBulkhead {

  @Inject
  @ConfigProperty(name = "justonce.messages.sessions")
  private Optional<Integer> maxSessions;

  private Semaphore permits;

  @PostConstruct
  void createPermits() {
    permits = new Semaphore(maxSessions.orElse(Integer.MAX_VALUE), true);
  }

  /** Runs the work once a permit is free. Transaction: none; the work begins its own. */
  public void run(Runnable work) {
    permits.acquireUninterruptibly();
    try {
      work.run();
    } finally {
      permits.release();
    }
  }
}
