package org.justonce.messaging;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Lets messages of all queues together take no more connections of the database than one queue may.
 * The others wait without one. An application that does not set a number has no limit.
 */
@ApplicationScoped
class ConsumerBulkhead {

  @Inject
  @ConfigProperty(name = "justonce.messages.sessions")
  private Optional<Integer> most;

  private Semaphore permits;

  @PostConstruct
  void begin() {
    permits = new Semaphore(most.orElse(Integer.MAX_VALUE), true);
  }

  /** Does the work when it is its turn. Transaction: none; that of the work begins in it. */
  void run(Runnable work) {
    permits.acquireUninterruptibly();
    try {
      work.run();
    } finally {
      permits.release();
    }
  }
}
