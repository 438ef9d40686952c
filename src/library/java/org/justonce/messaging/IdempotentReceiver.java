package org.justonce.messaging;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.justonce.container.StandaloneMode;
import org.justonce.dialect.SqlChange;
import org.justonce.dialect.StoreFailure;
import org.justonce.log.CallContext;
import org.justonce.log.Log;
import org.justonce.log.TraceContext;
import org.justonce.messaging.inbox.CommittingTransaction;
import org.justonce.messaging.inbox.ConsumerActivity;
import org.justonce.messaging.inbox.ConsumerBulkhead;
import org.justonce.messaging.inbox.DeliveryFailureReporter;
import org.justonce.messaging.inbox.FailureCause;
import org.justonce.messaging.inbox.MessageFailures;
import org.justonce.messaging.inbox.MessageIdentity;
import org.justonce.messaging.inbox.MessageOrigin;
import org.justonce.messaging.inbox.MessageText;
import org.justonce.messaging.inbox.MessageValidator;
import org.justonce.messaging.inbox.ReceivedEvent;
import org.justonce.messaging.inbox.StoreOutage;
import org.justonce.messaging.inbox.UnusableMessageException;
import org.justonce.metrics.Outcomes;
import org.justonce.sql.Database;
import org.justonce.sql.PostponedChanges;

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

  /** The property of a reply that Justonce sends again, because its request was repeated. */
  public static final String REPEATED = "justonceRepeated";

  private static final String DELIVERY_COUNT = "JMSXDeliveryCount";

  /** Where Artemis' resource adapter writes each exception of a listener, with its stack. */
  private static final String LOG_OF_THE_ADAPTER =
      "org.apache.activemq.artemis.ra.ActiveMQRALogger";

  /** How often one delivery runs an effect that loses its connection or times out on a lock. */
  private static final int TRIES_OF_AN_EFFECT = 3;

  @Inject private Inbox inbox;
  @Inject private ConsumerBulkhead bulkhead;
  @Inject private ConsumerActivity activity;
  @Inject private MessageFailures failures;
  @Inject private StoreOutage outage;
  @Inject private Database database;
  @Inject private Outcomes outcomes;
  @Inject private PostponedChanges postponed;
  @Inject private CommittingTransaction transaction;
  @Inject private Instance<StandaloneMode> standalone;

  /** For the container. */
  public IdempotentReceiver() {}

  /** With what {@link #take} needs. */
  IdempotentReceiver(
      Inbox inbox, ConsumerBulkhead bulkhead, StoreOutage outage, Database database) {
    this.inbox = inbox;
    this.bulkhead = bulkhead;
    this.outage = outage;
    this.database = database;
  }

  @PostConstruct
  void begin() {
    Log.leaveOut(LOG_OF_THE_ADAPTER, DeliveryFailedException.class);
  }

  @PreDestroy
  void end() {
    Log.leaveNothingOut(LOG_OF_THE_ADAPTER);
  }

  /** As {@link #receive(String, Message, Consumer, Consumer)}; nothing is done for a duplicate. */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public void receive(String consumer, Message message, Consumer<Delivery> effect) {
    receive(consumer, message, effect, duplicate -> {});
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
    receiving(
        consumer,
        message,
        failureKey -> {
          Delivery delivery = readOrNameTheOtherForm(consumer, message);
          CallContext.current().message(delivery.messageId());
          List<String> earlierIds = MessageOrigin.earlierInboxIds(message);
          take(
              () ->
                  earlierIds.stream()
                      .map(id -> new Delivery(consumer, id, delivery.body()))
                      .filter(inbox::hasTaken)
                      .findFirst()
                      .orElse(delivery),
              mayRepeatWithAnotherBody(message),
              known -> apply(known, effect),
              known -> {
                onDuplicate.accept(known);
                failures.forget(delivery);
              });
        });
  }

  /**
   * An event has another timestamp after a restore of its sender's database, and a reply has no
   * metadata after their erasure. Justonce itself compares all bodies: it receives neither, and
   * gives a duplicate the stored reply.
   */
  private boolean mayRepeatWithAnotherBody(Message message) throws JMSException {
    return (message.propertyExists(REPEATED) || ReceivedEvent.id(message).isPresent())
        && !standalone.isResolvable();
  }

  /** Justonce's own senders get the reason as a reply, and have no use for a Java method's name. */
  private Delivery readOrNameTheOtherForm(String consumer, Message message) throws JMSException {
    try {
      return read(consumer, message);
    } catch (UnusableMessageException e) {
      if (standalone.isResolvable() || isOversized(message)) {
        throw e;
      }
      throw new UnusableMessageException(
          e.getMessage()
              + " For such messages, call receive(consumer, message, id, fingerprint, effect).");
    }
  }

  /** Reads a string from a message. */
  public interface Reader {
    String read(Message message) throws JMSException;
  }

  /**
   * The same for a message of any type, also one without a {@code JMSMessageID}.
   *
   * @param id 1 to 255 characters, the same whenever the message is sent
   * @param fingerprint tells another message under the same id; it is the delivery's body
   */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public void receive(
      String consumer, Message message, Reader id, Reader fingerprint, Consumer<Delivery> effect) {
    receiving(
        consumer,
        message,
        failureKey -> {
          MessageText.requireWhole(message);
          Delivery delivery =
              new Delivery(
                  consumer,
                  MessageValidator.requireValidId(id.read(message)),
                  Objects.requireNonNull(fingerprint.read(message), "The fingerprint is null."));
          CallContext.current().message(delivery.messageId());
          MessageIdentity own = identity(message);
          // All messages without id and timestamp would share one failure row.
          failureKey.set(
              own.name().equals(MessageIdentity.NAMELESS + 0) ? MessageIdentity.of(delivery) : own);
          List<SqlChange> forgetting =
              List.of(MessageFailures.forgetting(consumer, failureKey.get()));
          Consumer<Delivery> forget = any -> database.executeTogether(forgetting);
          take(() -> delivery, effect.andThen(forget), forget);
        });
  }

  private interface Reception {
    /** Sets {@code failureKey} if the message itself does not identify its failure row. */
    void run(AtomicReference<MessageIdentity> failureKey) throws JMSException;
  }

  private void receiving(String consumer, Message message, Reception reception) {
    CallContext.ofMessage(
            MessageValidator.optionalProperty(message, TraceContext.PARENT),
            MessageValidator.optionalProperty(message, TraceContext.STATE))
        .run(() -> activity.during(consumer, () -> reporting(consumer, message, reception)));
  }

  private void reporting(String consumer, Message message, Reception reception) {
    int deliveryCount = 1;
    AtomicReference<MessageIdentity> failureKey = new AtomicReference<>();
    try {
      deliveryCount = message.getIntProperty(DELIVERY_COUNT);
      reception.run(failureKey);
    } catch (Throwable e) {
      Exception failure = e instanceof Exception exception ? exception : new ExecutionException(e);
      MessageIdentity identity = failureKey.get() == null ? identity(message) : failureKey.get();
      DeliveryFailedException reported =
          new DeliveryFailureReporter(failures, outcomes)
              .report(consumer, message, identity, deliveryCount, failure);
      if (!standalone.isResolvable()) {
        ReceivedEvent.backOff(message, deliveryCount);
      }
      throw reported;
    }
  }

  /** Runs the effect, and deletes the message's failure rows in one of the effect's round trips. */
  private void apply(Delivery delivery, Consumer<Delivery> effect) {
    if (postponed.expect()) {
      postponed.postpone(
          List.of(MessageFailures.forgetting(delivery.consumer(), MessageIdentity.of(delivery))));
      effect.accept(delivery);
      transaction.requireActive();
      postponed.run();
    } else {
      effect.accept(delivery);
      transaction.requireActive();
      failures.forget(delivery);
    }
  }

  void take(Supplier<Delivery> known, Consumer<Delivery> effect, Consumer<Delivery> onDuplicate) {
    take(known, false, effect, onDuplicate);
  }

  /**
   * A database that is down is no fault of the message: it is tried again when the database is
   * back, until it can write again or has granted a missing privilege, and when it has ended the
   * work at a time limit. A message whose own effect breaks the connection, or waits for a lock in
   * vain, again and again may be to blame itself.
   *
   * @param known the delivery as the inbox knows it, which may be under an earlier id
   * @param byIdAlone whether a known id is a duplicate with any body
   */
  private void take(
      Supplier<Delivery> known,
      boolean byIdAlone,
      Consumer<Delivery> effect,
      Consumer<Delivery> onDuplicate) {
    AtomicInteger begun = new AtomicInteger();
    StoreOutage.Wait wait = null;
    try {
      while (true) {
        int before = begun.get();
        try {
          bulkhead.run(
              () -> {
                Delivery delivery = known.get();
                Runnable first = counted(begun, () -> effect.accept(delivery));
                Runnable duplicate = counted(begun, () -> onDuplicate.accept(delivery));
                if (byIdAlone) {
                  inbox.onceById(delivery, first, duplicate);
                } else {
                  inbox.once(delivery, first, duplicate);
                }
              });
          break;
        } catch (RuntimeException e) {
          FailureCause cause = FailureCause.of(e);
          boolean waits =
              begun.get() == before
                  ? isTheStoresFault(e)
                  : database.isNoFaultOfTheWork(e)
                      || cause.isMissingPrivilege()
                      || database.classify(e) != StoreFailure.OTHER
                          && begun.get() < TRIES_OF_AN_EFFECT;
          wait = wait == null ? outage.begin() : wait;
          if (!waits || !wait.awaitAnswer(cause)) {
            throw e;
          }
        }
      }
    } finally {
      if (wait != null) {
        wait.end();
      }
    }
    outage.delivered();
  }

  /**
   * Before the effect has begun only the inbox was asked, and its row holds nothing that a database
   * could refuse. A lock is a rival delivery's, or one on the whole table, as while an index is
   * built.
   */
  private boolean isTheStoresFault(RuntimeException failure) {
    return !(failure instanceof MessageIdReusedException) && !database.refusesValues(failure);
  }

  private static Runnable counted(AtomicInteger begun, Runnable work) {
    return () -> {
      begun.incrementAndGet();
      work.run();
    };
  }

  /**
   * What a message says to its consumer.
   *
   * @throws JMSException or a {@link RuntimeException} when it has no usable id or no text
   */
  public static Delivery read(String consumer, Message message) throws JMSException {
    return new Delivery(
        consumer, MessageValidator.messageId(message), MessageValidator.text(message));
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
    return MessageValidator.optionalProperty(message, MessageText.EXCEEDED_PROPERTY) != null;
  }

  /** Identifies a message for its failure row. All unreadable messages share one identity. */
  public static MessageIdentity identity(Message message) {
    try {
      return MessageIdentity.of(message);
    } catch (JMSException | RuntimeException e) {
      return new MessageIdentity("no-id", "");
    }
  }
}
