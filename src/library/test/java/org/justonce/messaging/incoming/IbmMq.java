package org.justonce.messaging.incoming;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jmqi.JmqiDefaultPropertyHandler;
import com.ibm.mq.jmqi.JmqiDefaultThreadPoolFactory;
import com.ibm.mq.jmqi.JmqiEnvironment;
import com.ibm.mq.jmqi.JmqiException;
import com.ibm.mq.jmqi.JmqiFactory;
import com.ibm.mq.jmqi.JmqiMQ;
import com.ibm.mq.jmqi.MQMD;
import com.ibm.mq.jmqi.handles.Hconn;
import com.ibm.mq.jmqi.system.JmqiComponent;
import com.ibm.mq.jmqi.system.JmqiComponentTls;
import com.ibm.mq.jmqi.system.JmqiSystemEnvironment;
import com.ibm.msg.client.jakarta.jms.internal.JmsDestinationImplProxy;
import com.ibm.msg.client.jakarta.jms.internal.JmsMessageImpl;
import com.ibm.msg.client.jakarta.jms.internal.JmsSessionImpl;
import com.ibm.msg.client.jakarta.provider.ProviderMessage;
import com.ibm.msg.client.jakarta.wmq.common.WMQThreadLocalStorage;
import com.ibm.msg.client.jakarta.wmq.common.internal.WMQCommonConnection;
import com.ibm.msg.client.jakarta.wmq.common.internal.WMQConsumerOwner;
import com.ibm.msg.client.jakarta.wmq.common.internal.WMQDestination;
import com.ibm.msg.client.jakarta.wmq.common.internal.messages.WMQMarshal;
import com.ibm.msg.client.jakarta.wmq.common.internal.messages.WMQMessage;
import com.ibm.msg.client.jakarta.wmq.common.internal.messages.WMQReceiveMarshal;
import com.ibm.msg.client.jakarta.wmq.common.internal.messages.WMQSendMarshal;
import com.ibm.msg.client.jakarta.wmq.common.internal.messages.WMQTextMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.fixture.Proxies;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;

/**
 * IBM MQ's client without a queue manager. Its own classes turn a message descriptor and bytes into
 * a JMS message and back; only the connection that would carry them is a stand-in.
 */
public final class IbmMq {
  private static final String PROVIDER = "com.ibm.msg.client.jakarta.wmq";
  private static final int UTF_8_CCSID = 1208;
  private static final JmqiEnvironment ENVIRONMENT = environment();
  private static final int COMPONENT_ID =
      ((JmqiSystemEnvironment) ENVIRONMENT)
          .registerComponent(
              stub(
                  JmqiComponent.class,
                  (name, args) ->
                      name.equals("newTlsObject") ? new WMQThreadLocalStorage() : "tests"));

  private IbmMq() {}

  /** A message in the queue manager's wire format. */
  public record WireMessage(MQMD descriptor, ByteBuffer data) {
    /** The data in UTF-8, headers included. */
    public String text() {
      return StandardCharsets.UTF_8.decode(data.duplicate()).toString();
    }
  }

  private static JmqiEnvironment environment() {
    // The client logs errors about settings that only a real session registers. Keep that output
    // out of the working folder.
    System.setProperty("com.ibm.msg.client.commonservices.trace.outputName", "target/ibm-mq.trc");
    try {
      return JmqiFactory.getInstance(
          new JmqiDefaultThreadPoolFactory(), new JmqiDefaultPropertyHandler());
    } catch (JmqiException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Describes a persistent UTF-8 message with no RFH2 header, as C or COBOL programs send it. */
  public static MQMD descriptor(String messageId) {
    MQMD descriptor = ENVIRONMENT.newMQMD();
    descriptor.setMsgId(
        Arrays.copyOf(messageId.getBytes(StandardCharsets.UTF_8), CMQC.MQ_MSG_ID_LENGTH));
    descriptor.setFormat(CMQC.MQFMT_STRING);
    descriptor.setCodedCharSetId(UTF_8_CCSID);
    descriptor.setPersistence(CMQC.MQPER_PERSISTENT);
    descriptor.setPriority(4);
    descriptor.setPutDate("20260101");
    descriptor.setPutTime("12000000");
    return descriptor;
  }

  /** Converts the wire format to the JMS message that a listener would get. */
  public static Message receive(MQMD descriptor, byte[] data)
      throws JMSException, ReflectiveOperationException {
    WMQReceiveMarshal marshal = WMQMarshal.newReceiveMarshal();
    marshal.importMQMDMesageBuffer(
        consumerOwner(),
        destination(new MQQueue("ORDERS")),
        descriptor,
        ByteBuffer.wrap(data),
        0,
        data.length,
        null);
    return asJms(marshal.exportProviderMessage(false));
  }

  private static Message asJms(ProviderMessage message) throws ReflectiveOperationException {
    Method inbound =
        JmsMessageImpl.class.getDeclaredMethod(
            "inboundJmsInstance", ProviderMessage.class, JmsSessionImpl.class, String.class);
    inbound.setAccessible(true);
    return (Message) inbound.invoke(null, message, null, PROVIDER);
  }

  /** Sends through {@link TransactedSender}, and returns what a queue manager would receive. */
  public static List<WireMessage> send(List<OutgoingMessage> messages) {
    List<WireMessage> sent = new ArrayList<>();
    MessageProducer producer =
        stub(
            MessageProducer.class,
            (name, args) ->
                name.equals("send")
                    ? sent.add(toWireFormat((MQQueue) args[0], (Message) args[1]))
                    : null);
    Session session =
        stub(
            Session.class,
            (name, args) ->
                switch (name) {
                  case "getTransacted" -> true;
                  case "createProducer" -> producer;
                  case "createQueue" -> new MQQueue((String) args[0]);
                  case "createTextMessage" -> text((String) args[0]);
                  default -> null;
                });
    Connection connection = stub(Connection.class, (name, args) -> session);
    TransactedSender.Result<OutgoingMessage> result =
        new TransactedSender(
                stub(ConnectionFactory.class, (name, args) -> connection), "_AMQ_DUPL_ID", false)
            .send(
                List.of(messages),
                Function.identity(),
                System.nanoTime() + Duration.ofHours(1).toNanos());
    if (result.sent().size() < messages.size()) {
      throw result.cause();
    }
    return sent;
  }

  private static TextMessage text(String body) throws JMSException, ReflectiveOperationException {
    TextMessage message = (TextMessage) asJms(new WMQTextMessage());
    message.clearBody();
    message.clearProperties();
    message.setText(body);
    return message;
  }

  private static WireMessage toWireFormat(MQQueue queue, Message message)
      throws JMSException, ReflectiveOperationException {
    message.setJMSDestination(queue);
    message.setJMSDeliveryMode(DeliveryMode.PERSISTENT);
    Field inner = JmsMessageImpl.class.getDeclaredField("providerMessage");
    inner.setAccessible(true);
    WMQSendMarshal marshal = WMQMarshal.newSendMarshal();
    marshal.importProviderMessage(
        consumerOwner(), (WMQMessage) inner.get(message), destination(queue));
    MQMD descriptor = marshal.exportMQMD();
    ByteBuffer data = ByteBuffer.allocate(1 << 16);
    Stream.of(marshal.exportMessageBuffers())
        .filter(Objects::nonNull)
        .forEach(part -> data.put(part.duplicate().rewind()));
    return new WireMessage(descriptor, data.flip());
  }

  private static WMQDestination destination(MQQueue queue) throws JMSException {
    return (WMQDestination) JmsDestinationImplProxy.getProviderDestination(queue);
  }

  /** Stubs the client's session, with the defaults of a connection factory. */
  private static WMQConsumerOwner consumerOwner() throws JMSException {
    MQConnectionFactory defaults = new MQConnectionFactory();
    WMQCommonConnection connection =
        stub(
            WMQCommonConnection.class,
            (name, args) ->
                switch (name) {
                  case "getBooleanProperty" -> defaults.getBooleanProperty((String) args[0]);
                  case "getPersistenceFromMD" -> false;
                  default -> null;
                });
    JmqiSystemEnvironment system = (JmqiSystemEnvironment) ENVIRONMENT;
    JmqiComponentTls storage = system.getComponentTls(COMPONENT_ID);
    return stub(
        WMQConsumerOwner.class,
        (name, args) ->
            switch (name) {
              case "getConnection" -> connection;
              case "getHconn" -> stub(Hconn.class, (call, none) -> UTF_8_CCSID);
              case "getJmqiMQ" -> stub(JmqiMQ.class, (call, none) -> COMPONENT_ID);
              case "getJmqiEnvironment" -> ENVIRONMENT;
              case "getThreadLocalStorage" -> storage;
              default -> null;
            });
  }

  private interface CallHandler {
    Object handle(String name, Object[] args) throws JMSException, ReflectiveOperationException;
  }

  private static <T> T stub(Class<T> type, CallHandler handler) {
    return Proxies.of(type, (proxy, method, args) -> handler.handle(method.getName(), args));
  }
}
