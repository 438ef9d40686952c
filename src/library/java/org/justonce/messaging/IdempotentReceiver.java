package org.justonce.messaging;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.justonce.commitwatch.CommitGuard;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.log.CallContext;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.incoming.ConsumerActivity;
import org.justonce.messaging.incoming.ConsumerBulkhead;
import org.justonce.messaging.incoming.ExpectedMessages;
import org.justonce.messaging.incoming.MessageIdentity;
import org.justonce.messaging.incoming.MessageText;
import org.justonce.messaging.incoming.MessageValidator;
import org.justonce.messaging.incoming.ReceivedEvent;
import org.justonce.messaging.incoming.ReceivedMessage;
import org.justonce.messaging.incoming.UnreadableMessageHint;
import org.justonce.messaging.retry.Attempts;
import org.justonce.messaging.retry.DeliveryFailureReporter;
import org.justonce.messaging.retry.MessageFailures;
import org.justonce.messaging.retry.StoreOutage;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * All that a listener has to do so that a message takes effect once, in one call: the idempotent
 * receiver [1] behind the inbox.
 *
 * <p>When the call returns, the broker may forget the message: its inbox row and its effect are
 * committed, or it was a duplicate. When it throws, nothing is committed but the reason of the
 * failure, as a row; the listener lets the exception pass, so that the broker delivers again after
 * its delay, and moves the message to the dead letters after its last attempt. While the database
 * is down or takes no writes, the call waits with the message in hand. After an {@link Outbox}'s
 * event has failed, it waits for up to five seconds before it throws, so that the broker needs no
 * delay, which would change the order of the events.
 *
 * <p>Sources: [1] Hohpe, Woolf: Enterprise Integration Patterns, "Idempotent Receiver".
 */
@ApplicationScoped
public class IdempotentReceiver {

  /** The string property with the sender's message id; {@code JMSMessageID} counts without it. */
  public static final String MESSAGE_ID = "messageId";

  /** Where Artemis' resource adapter writes each exception of a listener, with its stack. */
  private static final String LOG_OF_THE_ADAPTER =
      "org.apache.activemq.artemis.ra.ActiveMQRALogger";

  @Inject private InboxStore inbox;
  @Inject private EffectTransaction transaction;
  @Inject private MessageFailures failures;
  @Inject private StoreOutage outage;
  @Inject private ConsumerBulkhead bulkhead;
  @Inject private ConsumerActivity activity;
  @Inject private ExpectedMessages expected;
  @Inject private UnreadableMessageHint hint;
  @Inject private Database database;
  @Inject private Outcomes outcomes;
  @Resource private TransactionSynchronizationRegistry registry;

  /** For the container. */
  public IdempotentReceiver() {}

  /** For tests without a container, which begin and end the transaction themselves. */
  IdempotentReceiver(
      InboxStore inbox,
      EffectTransaction transaction,
      MessageFailures failures,
      StoreOutage outage,
      ConsumerBulkhead bulkhead,
      Outcomes outcomes,
      TransactionSynchronizationRegistry registry) {
    this.inbox = inbox;
    this.transaction = transaction;
    this.failures = failures;
    this.outage = outage;
    this.bulkhead = bulkhead;
    this.activity = new ConsumerActivity();
    this.expected = new ExpectedMessages();
    this.hint = new UnreadableMessageHint();
    this.database = new Database();
    this.outcomes = outcomes;
    this.registry = registry;
  }

  /** As {@link #receive(String, Message, Consumer, Consumer)}; nothing is done for a duplicate. */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public void receive(String consumer, Message message, Consumer<Delivery> effect) {
    receive(consumer, message, effect, _ -> {});
  }

  /**
   * Takes a text message, or one of bytes in UTF-8 or a declared encoding, in the trace that its
   * properties {@code traceparent} and {@code tracestate} tell of.
   *
   * <p>A delivery of the same message that comes meanwhile waits for this one: it is a duplicate if
   * this one commits, and takes its place if this one rolls back. An {@link Outbox}'s event is
   * recognised by its id alone.
   *
   * <p>Transaction: that of the listener is suspended, since the broker's session must be no part
   * of the effect's. The effect, or what is done for a duplicate, runs in one of its own, with the
   * inbox row.
   *
   * @param consumer who takes it, 1 to 64 characters; ids of different consumers are different
   * @param effect what the message does; what it throws rolls everything back
   * @param onDuplicate what is done instead when the message has taken effect before
   * @throws DeliveryFailedException redelivered: the message has no usable id or no text, came with
   *     the id of another one, its effect threw or was rolled back, or met a lock or broke the
   *     connection several times, or the server stops while the database is down
   */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public void receive(
      String consumer, Message message, Consumer<Delivery> effect, Consumer<Delivery> onDuplicate) {
    deliver(
        consumer,
        message,
        () -> ReceivedMessage.readText(consumer, message, expected, hint),
        effect,
        onDuplicate);
  }

  /**
   * The same for a message of any type, also one without a {@code JMSMessageID}.
   *
   * @param id 1 to 255 characters, the same whenever the message is sent
   * @param fingerprint reads what identifies the content, so that a different message under the
   *     same id is detected. The effect gets it as {@link Delivery#body}
   */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public void receive(
      String consumer, Message message, Reader id, Reader fingerprint, Consumer<Delivery> effect) {
    deliver(
        consumer,
        message,
        () -> ReceivedMessage.read(consumer, message, id, fingerprint),
        effect,
        _ -> {});
  }

  /** One delivery, from reading the message to its commit or its redelivery. */
  private void deliver(
      String consumer,
      Message message,
      Callable<ReceivedMessage> reader,
      Consumer<Delivery> effect,
      Consumer<Delivery> onDuplicate) {
    CallContext outerContext = ReceivedMessage.contextOf(message).enter();
    activity.begin(consumer);
    int deliveryCount = 1;
    ReceivedMessage received = null;
    try (Attempts attempts = new Attempts(outage, database)) {
      deliveryCount = message.getIntProperty("JMSXDeliveryCount");
      received = reader.call();
      CallContext.current().message(received.delivery().messageId());
      while (true) {
        try (var _ = bulkhead.acquire()) {
          attempt(received, effect, onDuplicate, attempts);
          attempts.succeeded();
          return; // The listener returns too, which acknowledges the message.
        } catch (RuntimeException e) {
          // An outage of the database must not use up the message's redeliveries.
          if (!attempts.awaitRetry(e)) {
            throw e;
          }
        }
      }
    } catch (Throwable e) {
      MessageIdentity identity =
          received == null ? ReceivedMessage.identityOf(message) : received.identity();
      DeliveryFailedException failed = reportFailure(consumer, message, identity, deliveryCount, e);
      if (expected.includeEventsAndReplies()) {
        ReceivedEvent.backOff(message, deliveryCount);
      }
      throw failed; // The listener lets it pass, so the broker redelivers the message.
    } finally {
      activity.end(consumer);
      CallContext.leave(outerContext);
    }
  }

  /** One attempt: the inbox entry and the effect commit together, or this throws. */
  private void attempt(
      ReceivedMessage received,
      Consumer<Delivery> effect,
      Consumer<Delivery> onDuplicate,
      Attempts attempts) {
    // The inbox may have stored this message under an earlier form of its id.
    Delivery delivery = received.asKnownTo(inbox::contains);
    CommitGuard guard = new CommitGuard(registry);
    transaction.runAndCommit(
        guard,
        () -> {
          boolean isNew = inbox.claim(delivery, received.comparesBodies());
          attempts.effectBegins();
          if (isNew) {
            guard.beforeEffect();
            // Deletes the record of earlier failures, in a round trip of the effect if it can.
            Runnable forgetFailures =
                failures.prepareToForget(delivery.consumer(), received.identity());
            effect.accept(delivery);
            guard.requireActive();
            forgetFailures.run();
            guard.afterEffect();
            // After an SQL error that the effect has caught, the database may have rolled back.
            inbox.requireEntry(delivery);
          } else {
            onDuplicate.accept(delivery);
            failures.forgetInThisTransaction(delivery.consumer(), received.identity());
          }
        });
    guard.requireCommitted();
  }

  /** Stores, counts and logs the failure, and returns the exception for the listener. */
  private DeliveryFailedException reportFailure(
      String consumer,
      Message message,
      MessageIdentity identity,
      int deliveryCount,
      Throwable thrown) {
    Exception failure = thrown instanceof Exception e ? e : new ExecutionException(thrown);
    DeliveryFailedException failed =
        new DeliveryFailedException(
            consumer,
            identity.name(),
            deliveryCount,
            DeliveryFailureReporter.kind(failure),
            failure);
    new DeliveryFailureReporter(failures, outcomes)
        .report(consumer, message, identity, deliveryCount, failed);
    return failed;
  }

  /** Reads a string from a message. */
  public interface Reader {
    String read(Message message) throws JMSException;
  }

  /** Why a message cannot be received at all; empty if it has a usable id and a text. */
  public static Optional<String> faultOf(Message message) {
    try {
      MessageValidator.messageId(message);
      MessageValidator.text(message);
      return Optional.empty();
    } catch (JMSException | RuntimeException e) {
      return Optional.of(DeliveryFailureReporter.reason(e));
    }
  }

  /** Whether the resource adapter has dropped the message's body because of its size. */
  public static boolean isOversized(Message message) {
    return MessageText.isOversized(message);
  }

  @PostConstruct
  void begin() {
    Log.leaveOut(LOG_OF_THE_ADAPTER, DeliveryFailedException.class);
  }

  @PreDestroy
  void end() {
    Log.leaveNothingOut(LOG_OF_THE_ADAPTER);
  }
}
