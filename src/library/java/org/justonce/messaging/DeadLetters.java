package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.transaction.TransactionalException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.justonce.messaging.deadletter.DeadLetterQueue;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.incoming.MessageIdentity;
import org.justonce.messaging.retry.MessageFailures;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/**
 * The messages of a queue that the broker has given up, for operators: what they are, why they
 * failed, and sending them again.
 *
 * <p>A message that is sent again keeps its id, text, type, correlation id, priority, persistence
 * and its sender's properties; it loses its expiry, and what the broker has noted on it, above all
 * the duplicate id by which the broker would drop it. So one that has taken effect meanwhile is a
 * duplicate to the inbox, and its failure is then forgotten. One without any id gets a new one.
 *
 * <p>The broker is looked up when it is first needed: an application without a connection factory
 * just cannot use this.
 */
@ApplicationScoped
public class DeadLetters {

  private static final Log LOG = Log.of(DeadLetters.class);

  private static final int LISTED_TEXT = 1_024;
  private static final int WHOLE_TEXT = 65_536;

  /**
   * A broker may list a message that it does not deliver yet, as while another redrive holds it.
   */
  private static final Duration LONGEST_TRY = Duration.ofSeconds(10);

  /** The caller's own transaction must not grow old meanwhile. */
  private static final Duration LONGEST_REDRIVE_OF_ALL = Duration.ofSeconds(10);

  @Inject private DeadLetterQueue queue;
  @Inject private MessageFailures failures;
  @Inject private InboxStore inbox;

  /**
   * A page of dead letters, those that died first, first. Whoever walks through the pages sees also
   * what dies meanwhile. If the last one of the page before is no longer dead, the page begins at
   * the front: none is left out, though some may be seen again.
   *
   * <p>Transaction: that of the caller, if there is one, for the failures; the broker is in none.
   *
   * @param messageId as the list shows it, of those that are wanted; null for all
   * @param after the last one of the page before; null for the first page
   * @param limit above 0
   * @throws ProblemException 503 {@code broker-unavailable}
   */
  public List<DeadLetter> list(
      ConsumedQueue from, String messageId, DeadLetterId after, int limit) {
    List<DeadLetter.DeadMessage> page = queue.browse(from, messageId, after, limit, LISTED_TEXT);
    Map<MessageIdentity, DeadLetter.Failure> noted =
        failures.find(
            from.consumer(), page.stream().map(DeadLetter.DeadMessage::identity).toList());
    return page.stream().map(message -> withFailure(message, noted)).toList();
  }

  /**
   * How many dead letters there are.
   *
   * <p>Transaction: none is used.
   *
   * @param most to count, above 0
   * @return empty when the broker does not answer
   */
  public OptionalInt count(ConsumedQueue from, int most) {
    try {
      return OptionalInt.of(queue.count(from, most));
    } catch (JMSException | JMSRuntimeException e) {
      LOG.trace("Cannot count the dead letters", e);
      return OptionalInt.empty();
    }
  }

  /**
   * One of the dead letters, with more of its text; otherwise as {@link #list}.
   *
   * @throws ProblemException 503 {@code broker-unavailable}
   */
  public Optional<DeadLetter> find(ConsumedQueue from, DeadLetterId id) {
    return queue
        .find(from, id, WHOLE_TEXT)
        .map(
            message ->
                withFailure(message, failures.find(from.consumer(), List.of(message.identity()))));
  }

  private static DeadLetter withFailure(
      DeadLetter.DeadMessage message, Map<MessageIdentity, DeadLetter.Failure> noted) {
    return new DeadLetter(message, Optional.ofNullable(noted.get(message.identity())));
  }

  /**
   * Sends a dead letter again. Of rivals one sends it; to the others it is not dead.
   *
   * <p>Transaction: one at the broker alone takes it from the dead letters and sends it. That of
   * the caller, if there is one, is used for nothing but reading, and cannot undo the redrive.
   *
   * @throws ProblemException 503 {@code broker-unavailable}: it is still dead, or was sent; to try
   *     again is safe. 503 {@code busy}: it is still dead
   */
  public Redrive redrive(ConsumedQueue from, DeadLetterId id) {
    long begin = System.nanoTime();
    for (Optional<DeadLetter.DeadMessage> letter = queue.find(from, id, 1);
        letter.isPresent();
        letter = queue.find(from, id, 1)) {
      if (take(from, letter.get())) {
        return Redrive.REDRIVEN;
      }
      if (isOver(begin, LONGEST_TRY)) {
        throw new ProblemException(
            CommonProblem.BUSY, "The broker lists the message but does not deliver it.");
      }
    }
    // Only other applications consume a topic or reply queues, so this database knows nothing of
    // them.
    return from.kind() != ConsumedQueue.Kind.QUEUE || isKnown(from.consumer(), id)
        ? Redrive.NOT_DEAD
        : Redrive.UNKNOWN;
  }

  /**
   * Sends the dead letters that are there now again, the first ones first, each in a transaction of
   * its own as {@link #redrive}. Those that die again meanwhile are not among them; one that cannot
   * be sent stays, and those behind it are sent.
   *
   * @param limit at most so many, above 0; fewer when it takes long
   * @throws ProblemException 503 {@code broker-unavailable}: some may have been sent; to try again
   *     is safe
   */
  public Redrive.OfMany redriveAll(ConsumedQueue from, int limit) {
    long begin = System.nanoTime();
    List<DeadLetter.DeadMessage> dead = queue.browse(from, null, null, limit + 1, 1);
    int redriven = 0;
    int tried = 0;
    while (tried < Math.min(limit, dead.size()) && !isOver(begin, LONGEST_REDRIVE_OF_ALL)) {
      if (takeOrStepOver(from, dead.get(tried))) {
        redriven++;
      }
      tried++;
    }
    return new Redrive.OfMany(redriven, tried < dead.size());
  }

  /**
   * Deletes a dead letter at the broker, and then the record of its failure.
   *
   * <p>Transaction: as {@link #redrive}. Of rivals one deletes or sends it.
   *
   * @return false when the broker did not give it: it is gone, or a rival holds it
   * @throws ProblemException 503 {@code broker-unavailable}: it may still be there
   */
  public boolean discard(ConsumedQueue from, DeadLetter letter) {
    try {
      boolean taken = queue.discard(from, letter.message().id());
      if (taken) {
        forget(from.consumer(), letter.message().identity());
      }
      return taken;
    } catch (TransactionalException e) {
      LOG.warn("Lost the broker connection while discarding a dead letter", e);
      throw new ProblemException(
          MessagingProblem.BROKER_UNAVAILABLE,
          "The connection to the broker was lost. The message may or may not have been discarded.");
    }
  }

  /**
   * When the first of the dead letters was sent; empty without one. Transaction: none is used.
   *
   * @throws ProblemException 503 {@code broker-unavailable}
   */
  public Optional<Instant> firstSentAt(ConsumedQueue from) {
    return queue.browse(from, null, null, 1, 1).stream()
        .map(DeadLetter.DeadMessage::sentAt)
        .filter(Instant.EPOCH::isBefore)
        .findFirst();
  }

  /**
   * From now on leaves out the dead letters with these {@linkplain DeadLetterId#number numbers},
   * which the broker cannot deliver.
   */
  public void stepOver(ConsumedQueue from, Set<Long> numbers) {
    queue.stepOver(from, numbers);
  }

  /** One that cannot be sent must not keep those behind it. */
  private boolean takeOrStepOver(ConsumedQueue from, DeadLetter.DeadMessage letter) {
    try {
      return take(from, letter);
    } catch (ProblemException e) {
      if (e.problem().type() == CommonProblem.PAYLOAD_TOO_LARGE) {
        return false;
      }
      throw e;
    } catch (RuntimeException e) {
      LOG.warn("Cannot send a dead letter again; it stays in the dead letter queue", e);
      return false;
    }
  }

  /** A commit whose answer does not come may have been done. */
  private boolean take(ConsumedQueue from, DeadLetter.DeadMessage letter) {
    try {
      boolean taken = queue.redrive(from, letter.id());
      if (taken && letter.isNameless()) {
        forget(from.consumer(), letter.identity());
      }
      return taken;
    } catch (TransactionalException e) {
      LOG.warn("Lost the broker connection while sending a dead letter again", e);
      throw new ProblemException(
          MessagingProblem.BROKER_UNAVAILABLE,
          "The connection to the broker was lost. The message may or may not have been sent"
              + " again.");
    }
  }

  /** It is gone, or goes on under a new id: nothing would find its old reason again. */
  private void forget(String consumer, MessageIdentity message) {
    try {
      failures.forget(consumer, message);
    } catch (RuntimeException e) {
      LOG.warn("Cannot delete the failure record of a message that is no longer dead", e);
    }
  }

  private boolean isKnown(String consumer, DeadLetterId id) {
    return MessageIdentity.isUsable(id.name())
        && (failures.isNoted(consumer, id.name()) || inbox.containsId(consumer, id.name()));
  }

  private static boolean isOver(long begin, Duration longest) {
    return System.nanoTime() - begin >= longest.toNanos();
  }
}
