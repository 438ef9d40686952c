package org.justonce.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.adapter.MessageSizeLimit.EXCEEDED_PROPERTY;
import static org.justonce.adapter.MessageSizeLimit.MAX_BYTES;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.StreamMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Enumeration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQMessage;
import org.apache.activemq.artemis.ra.ConnectionFactoryProperties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.fixture.Ports;

/** Tests what a consumer and a browser of the resource adapter get of an oversized message. */
class MessageSizeLimitTest {

  private static final int PORT = Ports.free();
  private static final long TIMEOUT_MS = 60_000;
  private static final int OVERSIZED = MAX_BYTES + 1;

  private static EmbeddedActiveMQ broker;
  private static ActiveMQConnectionFactory limited;

  private final String queueName = UUID.randomUUID().toString();

  enum Transfer {
    IN_CHUNKS(""),
    IN_ONE_PACKET("?minLargeMessageSize=" + Integer.MAX_VALUE),
    COMPRESSED_INTO_ONE_PACKET("?compressLargeMessage=true"),
    COMPRESSED_IN_CHUNKS("?compressLargeMessage=true&minLargeMessageSize=1024");

    private final String options;

    Transfer(String options) {
      this.options = options;
    }

    ActiveMQConnectionFactory factory() {
      return new ActiveMQConnectionFactory("tcp://127.0.0.1:" + PORT + options);
    }
  }

  enum Kind {
    TEXT,
    BYTES,
    MAP,
    STREAM,
    OBJECT;

    Message oversized(JMSContext jms) throws JMSException {
      byte[] bytes = new byte[OVERSIZED];
      return switch (this) {
        case TEXT -> jms.createTextMessage("x".repeat(OVERSIZED / 2));
        case OBJECT -> jms.createObjectMessage(bytes);
        case BYTES -> {
          BytesMessage message = jms.createBytesMessage();
          message.writeBytes(bytes);
          yield message;
        }
        case MAP -> {
          MapMessage message = jms.createMapMessage();
          message.setBytes("bytes", bytes);
          yield message;
        }
        case STREAM -> {
          StreamMessage message = jms.createStreamMessage();
          message.writeBytes(bytes);
          yield message;
        }
      };
    }
  }

  @BeforeAll
  static void start() throws Exception {
    broker = new EmbeddedActiveMQ();
    broker.setConfiguration(
        new ConfigurationImpl()
            .setPersistenceEnabled(false)
            .setSecurityEnabled(false)
            .setJMXManagementEnabled(false)
            .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:" + PORT + "?protocols=CORE"));
    broker.start();
    PairAdapter adapter = new PairAdapter();
    adapter.setConnectorClassName(NettyConnectorFactory.class.getName());
    adapter.setConnectionParameters("host=127.0.0.1;port=" + PORT);
    adapter.setConsumerWindowSize(0);
    limited = adapter.newConnectionFactory(new ConnectionFactoryProperties());
  }

  @AfterAll
  static void stop() throws Exception {
    limited.close();
    broker.stop();
  }

  static Stream<Arguments> kindsAndTransfers() {
    return Stream.of(Kind.values())
        .flatMap(kind -> Stream.of(Transfer.values()).map(how -> Arguments.of(kind, how)));
  }

  @ParameterizedTest
  @MethodSource("kindsAndTransfers")
  void theBodyIsDroppedAndTheNextMessageArrives(Kind kind, Transfer how) throws JMSException {
    send(how, kind::oversized);

    assertArrivesMarked(message -> assertThat(body(message).capacity()).isLessThan(MAX_BYTES / 8));
  }

  @Test
  void aHugePropertyIsDropped() throws JMSException {
    send(
        Transfer.IN_ONE_PACKET,
        jms -> {
          Message message = jms.createTextMessage("short");
          message.setStringProperty("huge", "x".repeat(OVERSIZED / 2));
          return message;
        });

    assertArrivesMarked(message -> assertThat(message.propertyExists("huge")).isFalse());
  }

  @Test
  void aCompressedMessageThatUnderstatesItsSizeIsMeasured() throws JMSException, IOException {
    byte[] compressed = deflate(new byte[OVERSIZED]);
    send(Transfer.IN_ONE_PACKET, jms -> declaringOneByte(jms, compressed));

    assertArrivesMarked(
        message -> assertThat(body(message).readableBytes()).isEqualTo(compressed.length));
  }

  @Test
  void chunksThatInflateBeyondTheLimitAreDropped() throws JMSException, IOException {
    byte[] compressed = deflate(new byte[4 * MAX_BYTES]);
    try (ActiveMQConnectionFactory factory =
            new ActiveMQConnectionFactory("tcp://127.0.0.1:" + PORT + "?minLargeMessageSize=1024");
        JMSContext jms = factory.createContext()) {
      jms.createProducer().send(jms.createQueue(queueName), declaringOneByte(jms, compressed));
    }

    try (JMSContext jms = limited.createContext()) {
      Message message = jms.createConsumer(jms.createQueue(queueName)).receive(TIMEOUT_MS);
      assertThat(body(message).readableBytes()).isLessThanOrEqualTo(MAX_BYTES);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aMessageWithinTheLimitArrivesWhole(Transfer how) throws JMSException {
    String text = "é".repeat(MAX_BYTES / 2 - 1000);
    send(how, jms -> jms.createTextMessage(text));

    try (JMSContext jms = limited.createContext()) {
      Message message = jms.createConsumer(jms.createQueue(queueName)).receive(TIMEOUT_MS);
      assertThat(message.propertyExists(EXCEEDED_PROPERTY)).isFalse();
      assertThat(text.equals(message.getBody(String.class))).isTrue();
    }
  }

  private interface Content {
    Message create(JMSContext jms) throws JMSException;
  }

  private interface Check {
    void accept(Message message) throws JMSException;
  }

  /** Sends the message, and a short one after it. */
  private void send(Transfer how, Content content) throws JMSException {
    try (ActiveMQConnectionFactory factory = how.factory();
        JMSContext jms = factory.createContext()) {
      Queue queue = jms.createQueue(queueName);
      jms.createProducer().setProperty("messageId", "large").send(queue, content.create(jms));
      jms.createProducer().send(queue, "next");
    }
  }

  /** Checks the message in a browser, in a delivery that is rolled back, and in the next one. */
  private void assertArrivesMarked(Check check) throws JMSException {
    try (JMSContext jms = limited.createContext(JMSContext.SESSION_TRANSACTED)) {
      Queue queue = jms.createQueue(queueName);
      Message browsed;
      try (QueueBrowser browser = jms.createBrowser(queue)) {
        Enumeration<?> all = browser.getEnumeration();
        browsed = (Message) all.nextElement();
        await("the browser goes on").until(all.asIterator()::hasNext);
      }
      JMSConsumer consumer = jms.createConsumer(queue);
      Message delivered = consumer.receive(TIMEOUT_MS);
      jms.rollback();
      for (Message message : List.of(browsed, delivered, consumer.receive(TIMEOUT_MS))) {
        assertThat(message.getObjectProperty(EXCEEDED_PROPERTY)).isEqualTo((long) MAX_BYTES);
        assertThat(message.getStringProperty("messageId")).isEqualTo("large");
        assertThat(message).isExactlyInstanceOf(ActiveMQMessage.class);
        check.accept(message);
      }
      assertThat(consumer.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("next");
      jms.commit();
    }
  }

  private static ActiveMQBuffer body(Message message) {
    return ((ActiveMQMessage) message).getCoreMessage().getBodyBuffer();
  }

  private static byte[] deflate(byte[] bytes) throws IOException {
    try (DeflaterInputStream in = new DeflaterInputStream(new ByteArrayInputStream(bytes))) {
      return in.readAllBytes();
    }
  }

  private static Message declaringOneByte(JMSContext jms, byte[] compressed) throws JMSException {
    BytesMessage message = jms.createBytesMessage();
    message.writeBytes(compressed);
    ((ActiveMQMessage) message)
        .getCoreMessage()
        .putBooleanProperty("_AMQ_LARGE_COMPRESSED", true)
        .putLongProperty("_AMQ_LARGE_SIZE", 1);
    return message;
  }
}
