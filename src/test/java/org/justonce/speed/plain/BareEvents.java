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
 * The least that sending events costs. They come from memory, gather as long as those of a busy
 * product, go to the broker in one transaction, and are marked by one statement. Nothing is tried
 * twice: after a failure events stay unsent, and so the measurement fails.
 */
@ApplicationScoped
class BareEvents {

  private static final Duration GATHERING = Duration.ofMillis(100);

  private final BlockingQueue<Map.Entry<String, String>> committed = new LinkedBlockingQueue<>();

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

  /** The row of an order's event, with a claim that keeps the relay of the product off it. */
  Write appending(PlainOrder order) {
    Map.Entry<String, String> event = Map.entry(Placing.nextId(), order.event().toString());
    transactions.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {}

          @Override
          public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
              committed.add(event);
            }
          }
        });
    return Write.of(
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
      BareBroker broker = new BareBroker();
      while (!Thread.currentThread().isInterrupted()) {
        List<Map.Entry<String, String>> events = new ArrayList<>(List.of(committed.take()));
        Thread.sleep(GATHERING.toMillis());
        committed.drainTo(events);
        broker.send(events);
        markSent(events);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      Logger.getLogger(BareEvents.class.getName()).log(Level.SEVERE, "Cannot send events", e);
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
