package org.justonce.broker;

import static org.justonce.platform.SharedJson.JSON;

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
import org.justonce.messaging.BrokerSession;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.Destinations;
import org.justonce.platform.Log;

/** What the broker says about its destinations. Transaction: none may be active. */
record BrokerQuestions(ConnectionFactory broker) {

  private static final Log LOG = Log.of(BrokerQuestions.class);
  private static final long LONGEST_REPLY_MS = 5_000;

  /** Why a consumer of the queue cannot be made now. */
  Optional<String> obstacle(String queue) {
    try (BrokerSession jms = BrokerSession.open(broker)) {
      jms.session().createQueue(queue);
      return Optional.empty();
    } catch (JMSException | RuntimeException e) {
      return Optional.of(Log.line(String.valueOf(e.getMessage())));
    }
  }

  /**
   * What tells the next message of a queue from others; empty if none is due. Artemis shows no
   * message that waits for its redelivery delay. Other providers may, so they are not asked.
   */
  Optional<String> firstWaiting(String queue) throws JMSException {
    if (!ArtemisActivation.isArtemis(broker)) {
      return Optional.empty();
    }
    try (Connection connection = broker.createConnection()) {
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
    try (Connection connection = broker.createConnection()) {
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

  /** How many dead letters a queue has, readable or not; empty if Artemis does not tell. */
  Optional<Long> countDeadLetters(ConsumedQueue queue) {
    return ofDeadLetters(queue, "countMessages").map(Long::valueOf);
  }

  /**
   * The {@code messageID} of each by the number that it had where it died, the first ones first.
   */
  Map<Long, String> deadLetters(ConsumedQueue queue) {
    Map<Long, String> ids = new LinkedHashMap<>();
    for (JsonObject letter :
        json(ofDeadLetters(queue, "listMessagesAsJSON").orElse("[]"))
            .asJsonArray()
            .getValuesAs(JsonObject.class)) {
      letter.keySet().stream()
          .filter(name -> name.endsWith("_AMQ_ORIG_MESSAGE_ID"))
          .map(name -> text(letter.get(name)))
          .filter(number -> number.matches("[0-9]{1,18}"))
          .forEach(number -> ids.put(Long.valueOf(number), text(letter.get("messageID"))));
    }
    return ids;
  }

  private Optional<String> ofDeadLetters(ConsumedQueue queue, String operation) {
    return view(
        "queue." + Destinations.configured().deadLetters(queue),
        operation,
        List.of(
            "_AMQ_ORIG_QUEUE = '%1$s' OR _AMQ_ORIG_QUEUE IS NULL AND _AMQ_ORIG_ADDRESS = '%1$s'"
                .formatted(queue.queue().replace("'", "''"))));
  }

  /** Whether Artemis drops messages to a full address; empty if it does not tell. */
  Optional<Boolean> drops(String address) {
    return view("broker", "getAddressSettingsAsJSON", List.of(address))
        .map(text -> json(text).asJsonObject())
        .map(
            settings ->
                settings.keySet().stream()
                    .anyMatch(
                        name ->
                            name.endsWith("FullMessagePolicy")
                                && settings.getString(name, "").equals("DROP")));
  }

  /** The result of a management operation. Many brokers do not permit it. */
  private Optional<String> view(String resource, String operation, List<String> arguments) {
    try (Connection connection = broker.createConnection()) {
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
        reply = consumer.receive(LONGEST_REPLY_MS);
      } finally {
        // it would last as long as the pooled connection
        replies.delete();
      }
      return reply != null && reply.getBooleanProperty("_AMQ_OperationSucceeded")
          ? Optional.of(json(reply.getBody(String.class)).asJsonArray().get(0))
              .map(BrokerQuestions::text)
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

  static BrokerQuestions ofApplication() {
    try {
      return new BrokerQuestions(InitialContext.doLookup("java:comp/env/jms/justonce"));
    } catch (NamingException e) {
      throw BrokerSession.unchecked(e);
    }
  }
}
