package org.justonce.messaging.retry;

import jakarta.jms.Message;
import java.util.Optional;
import org.justonce.commitwatch.CommitGuard;
import org.justonce.log.CallContext;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.messaging.inbox.MessageOutcome;
import org.justonce.messaging.incoming.MessageIdentity;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.Log;

/** Stores, counts and logs why a message delivery has failed. */
public record DeliveryFailureReporter(MessageFailures failures, Outcomes outcomes) {
  private static final Log LOG = Log.of(IdempotentReceiver.class);

  /** Transaction: a new one, for the failure row. */
  public void report(
      String consumer,
      Message message,
      MessageIdentity identity,
      int deliveryCount,
      DeliveryFailedException exception) {
    Exception failure = exception.failure();
    CallContext.current().message(identity.name());
    store(consumer, identity, deliveryCount, failure);
    // The inbox has counted a reused id under its own outcome.
    if (!(failure instanceof MessageIdReusedException)) {
      outcomes.count(MessageOutcome.FAILED);
    }
    LOG.warn(exception.getMessage() + (isOwnText(message, failure) ? ": " + reason(failure) : ""));
    LOG.trace(exception.getMessage(), failure);
  }

  /**
   * Whether the library has written the failure's text. Only then is it logged, since an effect's
   * exception may quote the message's body. The library's text for an unusable message is its
   * fault, perhaps followed by a hint.
   */
  private static boolean isOwnText(Message message, Exception failure) {
    String reason = reason(failure);
    return reason.equals(CommitGuard.ROLLBACK_MESSAGE)
        || (failure instanceof UnusableMessageException
            && IdempotentReceiver.faultOf(message).filter(reason::startsWith).isPresent());
  }

  private void store(
      String consumer, MessageIdentity message, int deliveryCount, Exception failure) {
    try {
      failures.note(consumer, message, deliveryCount, reason(failure));
    } catch (RuntimeException e) {
      LOG.warn("Cannot store why a delivery failed", e);
    }
  }

  /** The name of the root cause's class, which quotes nothing of a message. */
  public static String kind(Throwable failure) {
    return innermostCause(failure).getClass().getSimpleName();
  }

  /** The text of the root cause, which may quote the message. */
  public static String reason(Throwable failure) {
    Throwable innermost = innermostCause(failure);
    return Optional.ofNullable(innermost.getMessage()).orElse(innermost.getClass().getSimpleName());
  }

  private static Throwable innermostCause(Throwable failure) {
    Throwable innermost = failure;
    while (innermost.getCause() != null && !innermost.equals(innermost.getCause())) {
      innermost = innermost.getCause();
    }
    return innermost;
  }
}
