package org.justonce.messaging.jms;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.justonce.platform.Log;
import org.justonce.sql.Identifiers;

/** A JMS session that sends in local transactions, if its factory allows. Not thread-safe. */
final class SendingSession {

  private static final Log LOG = Log.of(SendingSession.class);
  private static final long CONFIRMATION_TIMEOUT_SECONDS = 10;

  private final Session session;
  private final MessageProducer producer;
  private final String duplicateIdProperty;
  private final boolean isTransacted;
  private final boolean isArtemis;
  private final Map<Address, Destination> destinations = new HashMap<>();

  /** Opens a session that is closed with the connection. */
  SendingSession(Connection connection, String duplicateIdProperty) throws JMSException {
    this.session = connection.createSession(true, Session.AUTO_ACKNOWLEDGE);
    this.duplicateIdProperty = duplicateIdProperty;
    this.isTransacted = session.getTransacted();
    this.isArtemis = session.getClass().getName().contains(".artemis.");
    // A pooled session may still hold messages that its last user could not roll back.
    rollback();
    this.producer = session.createProducer(null);
  }

  boolean isTransacted() {
    return isTransacted;
  }

  /** Returns once the broker has stored all messages. After a failure the caller rolls back. */
  void sendAndCommit(List<OutgoingMessage> messages) throws JMSException {
    Optional<Exception> rejection = send(messages);
    if (rejection.isPresent()) {
      throw BrokerSession.unchecked(rejection.get());
    }
    if (isTransacted) {
      session.commit();
    }
  }

  /** Waits until each message is confirmed or rejected, and returns the first rejection. */
  private Optional<Exception> send(List<OutgoingMessage> messages) throws JMSException {
    List<Confirmation> confirmations = new ArrayList<>();
    for (OutgoingMessage outgoing : messages) {
      producer.setTimeToLive(outgoing.headers().timeToLive().toMillis());
      producer.setPriority(outgoing.headers().priority());
      Destination destination = destination(outgoing.destination());
      if (isTransacted && isArtemis) {
        Confirmation confirmation = new Confirmation();
        confirmations.add(confirmation);
        producer.send(destination, message(outgoing), confirmation);
      } else {
        producer.send(destination, message(outgoing));
      }
    }
    List<Exception> rejections =
        confirmations.stream().flatMap(pending -> pending.await().stream()).toList();
    if (!rejections.isEmpty()) {
      try {
        session.rollback();
      } catch (JMSException e) {
        // This first rollback only consumes the rejection. The caller rolls back again.
        LOG.trace(
            "Artemis' client has taken the last rejection for the response to its next call", e);
      }
    }
    return rejections.stream().findFirst();
  }

  void rollback() throws JMSException {
    if (isTransacted) {
      session.rollback();
    }
  }

  /**
   * Waits until the broker and its replicating backup have stored all earlier messages. That is
   * needed when the broker has rejected a message as a duplicate, because the original may not be
   * replicated yet. It sends a dummy message and rolls it back: Artemis writes each broker's
   * journal in order, and confirms a rollback only once it is written.
   */
  void awaitJournal(Address address) throws JMSException {
    destination(address);
    if (isTransacted && isArtemis) {
      send(List.of(new OutgoingMessage(address, Identifiers.next(), Map.of(), "")));
      session.rollback();
    }
  }

  /** Looks the destination up at the broker, and caches it. */
  Destination destination(Address address) throws JMSException {
    if (!destinations.containsKey(address)) {
      String name = address.name();
      destinations.put(
          address, address.isTopic() ? session.createTopic(name) : session.createQueue(name));
    }
    return destinations.get(address);
  }

  private Message withBody(OutgoingMessage outgoing) throws JMSException {
    if (outgoing.bytes() == null) {
      return session.createTextMessage(outgoing.body());
    }
    BytesMessage message = session.createBytesMessage();
    message.writeBytes(outgoing.bytes().array());
    return message;
  }

  private Message message(OutgoingMessage outgoing) throws JMSException {
    Message message = withBody(outgoing);
    OutgoingMessage.Headers headers = outgoing.headers();
    if (headers.correlationBytes() == null) {
      message.setJMSCorrelationID(headers.correlationId());
    } else {
      message.setJMSCorrelationIDAsBytes(headers.correlationBytes().array());
    }
    if (headers.replyTo() != null) {
      message.setJMSReplyTo(destination(headers.replyTo()));
    }
    if (headers.type() != null) {
      message.setJMSType(headers.type());
    }
    for (Map.Entry<String, ?> property : outgoing.properties().entrySet()) {
      message.setObjectProperty(property.getKey(), property.getValue());
    }
    // Outside a transaction, Artemis drops a duplicate silently, perhaps before the original is on
    // disk, and a crash then loses both. In one, the commit fails, and the sender awaits the
    // journal.
    if (isTransacted || !isArtemis) {
      message.setStringProperty(duplicateIdProperty, outgoing.duplicateId());
    }
    return message;
  }

  /** Detects that an Artemis plugin rejected a message, which does not fail the commit. */
  private static final class Confirmation implements CompletionListener {
    private final CompletableFuture<Optional<Exception>> result = new CompletableFuture<>();

    @Override
    public void onCompletion(Message message) {
      result.complete(Optional.empty());
    }

    @Override
    public void onException(Message message, Exception reason) {
      result.complete(Optional.of(reason));
    }

    Optional<Exception> await() {
      try {
        return result.get(CONFIRMATION_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw new JMSRuntimeException("The broker did not confirm a message in time", null, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw BrokerSession.unchecked(e);
      }
    }
  }
}
