package org.justonce.messaging.incoming;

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

  /** Waits until a permit is free. Transaction: none; the permit's holder begins its own. */
  public Permit acquire() {
    permits.acquireUninterruptibly();
    return permits::release;
  }

  /** The right to run one attempt, until it is closed. */
  public interface Permit extends AutoCloseable {
    @Override
    void close();
  }
}
