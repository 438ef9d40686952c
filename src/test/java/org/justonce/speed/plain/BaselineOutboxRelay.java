package org.justonce.speed.plain;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;

/**
 * The cheapest possible outbox relay, as a benchmark baseline. It takes events from memory, batches
 * them for as long as a busy Justonce does, sends them in one transaction and marks them with one
 * statement. It never retries: after a failure, events stay unsent and the benchmark fails.
 */
@ApplicationScoped
class BaselineOutboxRelay {

  private static final Duration BATCH_DELAY = Duration.ofMillis(100);

  private final BlockingQueue<Map.Entry<String, String>> committedEvents =
      new LinkedBlockingQueue<>();

  @Resource(lookup = "jdbc/justonce")
  private DataSource database;

  @Resource private TransactionSynchronizationRegistry transactions;
  @Resource private ManagedThreadFactory threads;

  private Thread relay;

  @PostConstruct
  void start() {
    relay = threads.newThread(this::relay);
    relay.start();
  }

  @PreDestroy
  void stop() {
    relay.interrupt();
  }

  /**
   * Returns the INSERT of the order's event, and queues the event once the transaction commits. The
   * row is inserted as claimed, so that Justonce's relay skips it.
   */
  SqlWrite prepareEvent(PlainOrder order) {
    Map.Entry<String, String> event =
        Map.entry(PendingOrder.nextId(), order.eventPayload().toString());
    transactions.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {}

          @Override
          public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
              committedEvents.add(event);
            }
          }
        });
    return SqlWrite.of(
        """
        INSERT INTO outbox (id, stream, sequence, type, payload, created_at, claimed_by, claimed_until)
        VALUES (?, ?, 1, 'order.placed', ?, ?, 'bare', clock_timestamp() + interval '1 hour')""",
        event.getKey(),
        order.id(),
        event.getValue(),
        order.createdAt());
  }

  private void relay() {
    try {
      BaselineBroker broker = new BaselineBroker();
      while (!Thread.currentThread().isInterrupted()) {
        List<Map.Entry<String, String>> events = new ArrayList<>(List.of(committedEvents.take()));
        Thread.sleep(BATCH_DELAY.toMillis());
        committedEvents.drainTo(events);
        broker.send(events);
        markSent(events);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      Logger.getLogger(BaselineOutboxRelay.class.getName())
          .log(Level.SEVERE, "Cannot send events", e);
    }
  }

  private void markSent(List<Map.Entry<String, String>> events) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement mark =
            connection.prepareStatement(
                """
                UPDATE outbox SET sent_at = clock_timestamp(), claimed_by = NULL, claimed_until = NULL
                WHERE id = ANY (?)""")) {
      mark.setObject(1, events.stream().map(Map.Entry::getKey).toArray(String[]::new));
      mark.executeUpdate();
    }
  }
}
