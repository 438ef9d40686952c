package org.justonce.broker;

import static org.justonce.text.SharedJson.JSON;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.BrokerSession;
import org.justonce.messaging.jms.Destinations;
import org.justonce.platform.Log;

/** Queries the broker about its destinations. Transaction: none may be active. */
record BrokerQueries(ConnectionFactory factory) {

  private static final Log LOG = Log.of(BrokerQueries.class);
  private static final long REPLY_TIMEOUT_MS = 5_000;

  /** The reason why the queue cannot be consumed now; empty if it can. */
  Optional<String> accessError(String queue) {
    try (BrokerSession jms = BrokerSession.open(factory)) {
      jms.session().createQueue(queue);
      return Optional.empty();
    } catch (JMSException | RuntimeException e) {
      return Optional.of(Log.line(String.valueOf(e.getMessage())));
    }
  }

  /**
   * The id and timestamp of the queue's next message; empty if none is due. Always empty for
   * providers other than Artemis, which may also list messages that await a redelivery delay.
   */
  Optional<String> peekMessageId(String queue) throws JMSException {
    if (!ArtemisActivation.isArtemis(factory)) {
      return Optional.empty();
    }
    try (Connection connection = factory.createConnection()) {
      Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      try (QueueBrowser browser = session.createBrowser(session.createQueue(queue))) {
        Enumeration<?> messages = browser.getEnumeration();
        return messages.hasMoreElements() && messages.nextElement() instanceof Message first
            ? Optional.of(first.getJMSMessageID() + " " + first.getJMSTimestamp())
            : Optional.empty();
      }
    }
  }

  /** How many messages wait in a queue, up to the limit; empty if the broker does not show them. */
  OptionalInt countWaiting(String queue, int limit) {
    try (Connection connection = factory.createConnection()) {
      Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      try (QueueBrowser browser = session.createBrowser(session.createQueue(queue))) {
        connection.start();
        Enumeration<?> messages = browser.getEnumeration();
        int count = 0;
        for (; count < limit && messages.hasMoreElements(); count++) {
          messages.nextElement();
        }
        return OptionalInt.of(count);
      }
    } catch (JMSException | RuntimeException e) {
      LOG.trace("Cannot browse " + queue, e);
      return OptionalInt.empty();
    }
  }

  /** Counts a queue's dead letters, including unreadable ones; empty if the query fails. */
  Optional<Long> countDeadLetters(ConsumedQueue queue) {
    return queryDeadLetters(queue, "countMessages").map(Long::valueOf);
  }

  /** Maps each dead letter's id in its original queue to its {@code messageID}, in queue order. */
  Map<Long, String> deadLetterIds(ConsumedQueue queue) {
    Map<Long, String> ids = new LinkedHashMap<>();
    for (JsonObject deadLetter :
        json(queryDeadLetters(queue, "listMessagesAsJSON").orElse("[]"))
            .asJsonArray()
            .getValuesAs(JsonObject.class)) {
      deadLetter.keySet().stream()
          .filter(name -> name.endsWith("_AMQ_ORIG_MESSAGE_ID"))
          .map(name -> text(deadLetter.get(name)))
          .filter(number -> number.matches("[0-9]{1,18}"))
          .forEach(number -> ids.put(Long.valueOf(number), text(deadLetter.get("messageID"))));
    }
    return ids;
  }

  private Optional<String> queryDeadLetters(ConsumedQueue queue, String operation) {
    return callManagement(
        "queue." + Destinations.configured().deadLetters(queue),
        operation,
        List.of(
            "_AMQ_ORIG_QUEUE = '%1$s' OR _AMQ_ORIG_QUEUE IS NULL AND _AMQ_ORIG_ADDRESS = '%1$s'"
                .formatted(queue.queue().replace("'", "''"))));
  }

  /** Whether Artemis drops messages when the address is full; empty if the query fails. */
  Optional<Boolean> dropsWhenFull(String address) {
    return callManagement("broker", "getAddressSettingsAsJSON", List.of(address))
        .map(text -> json(text).asJsonObject())
        .map(
            settings ->
                settings.keySet().stream()
                    .anyMatch(
                        name ->
                            name.endsWith("FullMessagePolicy")
                                && settings.getString(name, "").equals("DROP")));
  }

  /** The result of a management operation; empty if it fails. Many brokers forbid management. */
  private Optional<String> callManagement(
      String resource, String operation, List<String> arguments) {
    try (Connection connection = factory.createConnection()) {
      Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      Queue management = session.createQueue("activemq.management");
      TemporaryQueue replies = session.createTemporaryQueue();
      Message request =
          session.createTextMessage(JSON.createArrayBuilder(arguments).build().toString());
      request.setStringProperty("_AMQ_ResourceName", resource);
      request.setStringProperty("_AMQ_OperationName", operation);
      request.setJMSReplyTo(replies);
      Message reply;
      try (MessageConsumer consumer = session.createConsumer(replies)) {
        session.createProducer(management).send(request);
        connection.start();
        reply = consumer.receive(REPLY_TIMEOUT_MS);
      } finally {
        // The temporary queue would otherwise live as long as the pooled connection.
        replies.delete();
      }
      return reply != null && reply.getBooleanProperty("_AMQ_OperationSucceeded")
          ? Optional.of(json(reply.getBody(String.class)).asJsonArray().get(0))
              .map(BrokerQueries::text)
          : Optional.empty();
    } catch (JMSException | RuntimeException e) {
      LOG.trace("The broker does not permit " + operation, e);
      return Optional.empty();
    }
  }

  private static String text(JsonValue value) {
    return value instanceof JsonString string ? string.getString() : value.toString();
  }

  private static JsonValue json(String text) {
    try (JsonReader reader = JSON.createReader(new StringReader(text))) {
      return reader.readValue();
    }
  }

  static BrokerQueries ofApplication() {
    try {
      return new BrokerQueries(InitialContext.doLookup("java:comp/env/jms/justonce"));
    } catch (NamingException e) {
      throw BrokerSession.unchecked(e);
    }
  }
}
