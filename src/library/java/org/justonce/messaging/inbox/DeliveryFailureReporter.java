package org.justonce.messaging.inbox;

import jakarta.jms.Message;
import java.util.Optional;
import org.justonce.log.CallContext;
import org.justonce.log.Log;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.metrics.Outcomes;

/** Stores, counts and logs why a message delivery has failed. */
public record DeliveryFailureReporter(MessageFailures failures, Outcomes outcomes) {
  private static final Log LOG = Log.of(IdempotentReceiver.class);

  public DeliveryFailedException report(
      String consumer,
      Message message,
      MessageIdentity identity,
      int deliveryCount,
      Exception failure) {
    CallContext.current().message(identity.name());
    store(consumer, identity, deliveryCount, failure);
    if (!(failure instanceof MessageIdReusedException)) {
      outcomes.count(MessageOutcome.FAILED);
    }
    DeliveryFailedException exception =
        new DeliveryFailedException(
            consumer,
            identity.name(),
            deliveryCount,
            innermostCause(failure).getClass().getSimpleName(),
            failure);
    // Log only this library's error texts: an application's may quote the message body.
    LOG.warn(
        exception.getMessage()
            + IdempotentReceiver.faultOf(message)
                .filter(fault -> failure instanceof UnusableMessageException)
                .flatMap(
                    fault -> Optional.of(reason(failure)).filter(text -> text.startsWith(fault)))
                .or(
                    () ->
                        Optional.of(reason(failure))
                            .filter(CommittingTransaction.ROLLBACK_MESSAGE::equals))
                .map(": "::concat)
                .orElse(""));
    LOG.trace(exception.getMessage(), failure);
    return exception;
  }

  private void store(
      String consumer, MessageIdentity message, int deliveryCount, Exception failure) {
    try {
      failures.note(consumer, message, deliveryCount, reason(failure));
    } catch (RuntimeException e) {
      LOG.warn("Cannot store why a delivery failed", e);
    }
  }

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
