package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.justonce.it.rig.PaymentQueue;

/**
 * Producers that send a message under its id until the broker has confirmed it, so one that was
 * only not confirmed comes twice.
 */
record InsistentSender(String brokerUrl) {

  private static final int PRODUCERS = 4;
  private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(5);

  /** A message and its id. */
  record Letter(String id, String body) {}

  /** Sends all, several at once; ends when all are confirmed. */
  CompletableFuture<Void> send(List<Letter> letters) {
    Queue<Letter> unsent = new ConcurrentLinkedQueue<>(letters);
    return CompletableFuture.allOf(
        IntStream.range(0, PRODUCERS)
            .mapToObj(
                any ->
                    CompletableFuture.runAsync(
                        () -> sendAll(unsent), task -> new Thread(task, "producer").start()))
            .toArray(CompletableFuture[]::new));
  }

  private void sendAll(Queue<Letter> unsent) {
    Letter letter = unsent.poll();
    while (letter != null) {
      try (PaymentQueue queue = connect()) {
        while (letter != null) {
          queue.send(letter.id(), letter.body());
          letter = unsent.poll();
        }
      } catch (JMSRuntimeException e) {
        // not confirmed: once more
      }
    }
  }

  private PaymentQueue connect() {
    return await("a connection to the broker")
        .atMost(LONGEST_OUTAGE)
        .ignoreException(JMSRuntimeException.class)
        .until(() -> PaymentQueue.at(brokerUrl), queue -> true);
  }
}
