package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.DeadLetters;
import org.justonce.messaging.Redrive;
import org.justonce.security.AuditAction;

/**
 * Sends dead letters again or discards them, and notes who has done so and why: before it is tried,
 * since no transaction holds the database and the broker.
 */
@ApplicationScoped
public class AuditedRedrives {

  @Inject private DeadLetters letters;
  @Inject private AuditLog log;
  @Inject private ClosedMessages closed;

  /**
   * As {@link DeadLetters#redrive}.
   *
   * <p>Transaction: a new one for the note, which is committed first.
   *
   * @param reason null when none was given
   */
  public Redrive redrive(ConsumedQueue from, DeadLetterId id, String reason, String operator) {
    log.recordAhead(operator, AuditAction.DEAD_LETTER_REDRIVEN, id.name(), reason);
    return letters.redrive(from, id);
  }

  /**
   * As {@link DeadLetters#discard}. Its text and its failure are kept first.
   *
   * <p>Transaction: a new one for what is kept, which is committed first.
   */
  public boolean discard(ConsumedQueue from, DeadLetterId id, String reason, String operator) {
    Optional<DeadLetter> letter = letters.find(from, id);
    if (letter.isEmpty()) {
      return false;
    }
    String kept = closed.saveBeforeDiscard(from, letter.get(), reason, operator);
    boolean isDiscarded = letters.discard(from, letter.get());
    if (isDiscarded) {
      closed.confirm(kept);
    }
    return isDiscarded;
  }

  /** As {@link DeadLetters#redriveAll}; otherwise as {@link #redrive}. */
  public Redrive.OfMany redriveAll(ConsumedQueue from, int limit, String reason, String operator) {
    log.recordAhead(operator, AuditAction.DEAD_LETTERS_REDRIVEN, null, reason);
    return letters.redriveAll(from, limit);
  }
}
