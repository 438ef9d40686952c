package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** A queue as its producers see it: they send to it, and look at what is dead. */
public final class PaymentQueue implements AutoCloseable {

  /** What a message is called that nobody gave an id. */
  public static final String NO_ID = "no id";

  public static final String RESULTS = "justonce.payment-results";
  public static final String DEAD = "DLQ";
  private static final String MESSAGE_ID = "messageId";

  private final ActiveMQConnectionFactory factory;
  private final JMSContext context;
  private final String url;
  private final String name;

  private PaymentQueue(String url, String name) {
    this.url = url;
    this.name = name;
    factory = new ActiveMQConnectionFactory(url);
    context = factory.createContext(ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD);
  }

  /** The payment results, at a broker's acceptor. */
  public static PaymentQueue at(String url) {
    return at(url, RESULTS);
  }

  /** A queue, at a broker's acceptor. */
  public static PaymentQueue at(String url, String name) {
    return new PaymentQueue(url, name);
  }

  /** Sends a result with its id; returns when the broker has it on disk. */
  public void send(String messageId, String body) {
    send(messageId, jms -> jms.createTextMessage(body));
  }

  /** Sends any message with an id. */
  public void send(String messageId, Function<JMSContext, Message> message) {
    context
        .createProducer()
        .setProperty(MESSAGE_ID, messageId)
        .send(context.createQueue(name), message.apply(context));
  }

  /** Sends a result under the id that JMS gives it, and returns that id. */
  public String sendWithJmsId(String body) throws JMSException {
    Message message = context.createTextMessage(body);
    context.createProducer().send(context.createQueue(name), message);
    return message.getJMSMessageID();
  }

  /** Sends a message without an id of its own as the JMS producer is told to. */
  public String send(Function<JMSContext, Message> message, UnaryOperator<JMSProducer> how)
      throws JMSException {
    Message sent = message.apply(context);
    how.apply(context.createProducer()).send(context.createQueue(name), sent);
    return sent.getJMSMessageID();
  }

  /** Sends a result as producers of other protocols do: without any id. */
  public void sendWithoutAnyId(String body) {
    try {
      sendRaw(
          org.apache.activemq.artemis.api.core.Message.TEXT_TYPE,
          message -> message.getBodyBuffer().writeNullableSimpleString(SimpleString.of(body)));
    } catch (ActiveMQException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Sends a message as no JMS producer would.
   *
   * @throws ActiveMQException when the broker refuses it
   */
  public void sendRaw(byte type, Consumer<ClientMessage> content) throws ActiveMQException {
    try (ServerLocator locator = ActiveMQClient.createServerLocator(url);
        ClientSessionFactory sessions = locator.createSessionFactory();
        ClientSession session =
            sessions.createSession(
                ServerSetup.BROKER_USER,
                ServerSetup.BROKER_PASSWORD,
                false,
                true,
                true,
                false,
                1)) {
      ClientMessage message = session.createMessage(type, true);
      content.accept(message);
      session.createProducer(name).send(message);
    } catch (ActiveMQException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sends results, by their ids, in one transaction. */
  public void sendAll(Map<String, String> bodies) {
    try (JMSContext together = context.createContext(JMSContext.SESSION_TRANSACTED)) {
      bodies.forEach(
          (messageId, body) ->
              together
                  .createProducer()
                  .setProperty(MESSAGE_ID, messageId)
                  .send(together.createQueue(name), together.createTextMessage(body)));
      together.commit();
    }
  }

  /** Waits until every message is acknowledged or dead, also those that consumers hold. */
  void awaitEmpty() {
    try (BrokerWatch broker = BrokerWatch.at(url)) {
      await("an empty " + name).pollDelay(Duration.ZERO).until(() -> broker.messages(name) == 0);
    }
  }

  /** The ids of the messages in the dead letter queue. */
  public List<String> deadMessages() {
    return dead().stream().map(PaymentQueue::id).toList();
  }

  /** The messages in the dead letter queue. */
  public List<Message> dead() {
    return waiting(DEAD);
  }

  /** How many messages wait that have been handed out before, as far as the broker knows. */
  public long waitingAgain() {
    return waiting(name).stream().filter(message -> deliveries(message) > 0).count();
  }

  /** The messages that no consumer holds. */
  private List<Message> waiting(String queue) {
    try (QueueBrowser browser = context.createBrowser(context.createQueue(queue))) {
      Enumeration<?> messages = browser.getEnumeration();
      return Collections.list(messages).stream().map(Message.class::cast).toList();
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** To consumers; being looked at does not count. */
  private static int deliveries(Message message) {
    try {
      return message.getIntProperty("JMSXDeliveryCount");
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The id by which a message is known. */
  public static String id(Message message) {
    try {
      String own = message.getStringProperty(MESSAGE_ID);
      return Stream.of(Optional.ofNullable(own), Optional.ofNullable(message.getJMSMessageID()))
          .flatMap(Optional::stream)
          .findFirst()
          .orElse(NO_ID);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    context.close();
    factory.close();
  }
}
