package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.justonce.broker.UnreadableDeadLetters;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetters;
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.ProblemException;

/**
 * Shows how many dead letters there are at the broker of this node: {@code justonce_dead_letters}.
 * A broker gives no application their number, so they are looked at one by one, some seconds apart
 * and no more than needed to raise an alarm.
 */
@ApplicationScoped
public class DeadLetterFigures {

  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** Of each queue, so many are counted. */
  public static final int MOST = 100;

  @Inject private Figures figures;
  @Inject private DeadLetters letters;
  @Inject private UnreadableDeadLetters unreadable;

  private volatile double dead = Double.NaN;
  private volatile boolean isAway;
  private volatile List<Dead> queues = List.of();

  /**
   * The dead letters of one queue.
   *
   * @param since when the first was sent; null if that is not known
   */
  public record Dead(ConsumedQueue queue, int count, Instant since) {}

  void schedule(@Observes JobSchedule jobs) {
    figures.show(
        "justonce_dead_letters",
        "Messages in the dead letter queue, counted up to 100 for each queue that they came from.",
        () -> dead);
    jobs.every(INTERVAL, "Dead letter count", this::count);
  }

  /** The queues that had dead letters at the last count. */
  public List<Dead> queues() {
    return queues;
  }

  /** False when the broker has not answered the last count. */
  public boolean isKnown() {
    return !isAway;
  }

  /** Counts now. Transaction: the caller must have none. */
  public synchronized void count() {
    double sum = 0;
    List<Dead> found = new ArrayList<>();
    for (ConsumedQueue queue : ConsumedQueues.all()) {
      OptionalInt counted = letters.count(queue, MOST);
      if (counted.isPresent()) {
        sum += counted.getAsInt() + unreadable.messageIds(queue).size();
      } else if (queue.kind() == ConsumedQueue.Kind.QUEUE) {
        // Only these show that the broker is away: the others need not have a dead-letter queue.
        sum = Double.NaN;
      }
      if (counted.orElse(0) > 0) {
        found.add(new Dead(queue, counted.getAsInt(), firstSentAt(queue)));
      }
    }
    dead = sum;
    isAway = Double.isNaN(sum);
    queues = List.copyOf(found);
  }

  private Instant firstSentAt(ConsumedQueue queue) {
    try {
      return letters.firstSentAt(queue).orElse(null);
    } catch (ProblemException e) {
      return null;
    }
  }
}
