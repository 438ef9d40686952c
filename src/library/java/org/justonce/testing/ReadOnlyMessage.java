package org.justonce.testing;

import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.TextMessage;
import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Objects;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;

/** Implements the methods of a received text or bytes message that read it. */
final class ReadOnlyMessage implements InvocationHandler {

  private static final String DELIVERY_COUNT = "JMSXDeliveryCount";

  private final OutgoingMessage message;
  private final ByteArrayInputStream unread;
  private final long sentAtMs = System.currentTimeMillis();

  private ReadOnlyMessage(OutgoingMessage message) {
    this.message = message;
    this.unread =
        message.bytes() == null ? null : new ByteArrayInputStream(message.bytes().array());
  }

  static Message of(OutgoingMessage message) {
    Class<?> type = message.bytes() == null ? TextMessage.class : BytesMessage.class;
    return (Message)
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, new ReadOnlyMessage(message));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A message equals only itself.
  public Object invoke(Object proxy, Method method, Object[] arguments)
      throws MessageFormatException {
    OutgoingMessage.Headers headers = message.headers();
    return switch (method.getName()) {
      case "getText" -> message.body();
      case "getBody" -> body((Class<?>) arguments[0]);
      case "isBodyAssignableTo" -> body() == null || ((Class<?>) arguments[0]).isInstance(body());
      case "getBodyLength" -> (long) message.bytes().capacity();
      case "readBytes" -> readBytes(arguments);
      case "reset" -> {
        unread.reset();
        yield null;
      }
      case "getJMSMessageID" -> "ID:" + message.duplicateId();
      case "getJMSDestination" -> destination(message.destination());
      case "getJMSReplyTo" -> headers.replyTo() == null ? null : destination(headers.replyTo());
      case "getJMSCorrelationID" -> headers.correlationId();
      case "getJMSType" -> headers.type();
      case "getJMSPriority" -> headers.priority();
      case "getJMSDeliveryMode" -> DeliveryMode.PERSISTENT;
      case "getJMSRedelivered" -> false;
      case "getJMSTimestamp", "getJMSDeliveryTime" -> sentAtMs;
      case "getJMSExpiration" ->
          headers.timeToLive().isZero() ? 0L : sentAtMs + headers.timeToLive().toMillis();
      case "getPropertyNames" -> Collections.enumeration(message.properties().keySet());
      case "propertyExists" -> property(arguments) != null;
      case "getObjectProperty" -> property(arguments);
      case "getStringProperty" -> text(arguments);
      case "getBooleanProperty" -> Boolean.valueOf(text(arguments));
      case "getByteProperty" -> Byte.valueOf(text(arguments));
      case "getShortProperty" -> Short.valueOf(text(arguments));
      case "getIntProperty" -> Integer.valueOf(text(arguments));
      case "getLongProperty" -> Long.valueOf(text(arguments));
      case "getFloatProperty" -> Float.valueOf(text(arguments));
      case "getDoubleProperty" -> Double.valueOf(text(arguments));
      case "acknowledge" -> null;
      case "toString" -> message.toString();
      case "hashCode" -> System.identityHashCode(proxy);
      case "equals" -> proxy == arguments[0];
      default ->
          throw new UnsupportedOperationException(
              "A test message has no %s. To give it properties, make it with TestMessages.of."
                  .formatted(method.getName()));
    };
  }

  private Object body() {
    return message.bytes() == null ? message.body() : message.bytes().array().clone();
  }

  private Object body(Class<?> type) throws MessageFormatException {
    Object body = body();
    if (body != null && !type.isInstance(body)) {
      throw new MessageFormatException("The body is no " + type.getSimpleName() + ".");
    }
    return body;
  }

  private int readBytes(Object[] arguments) {
    byte[] target = (byte[]) arguments[0];
    return unread.read(target, 0, arguments.length > 1 ? (int) arguments[1] : target.length);
  }

  private Object property(Object[] arguments) {
    return arguments[0].equals(DELIVERY_COUNT)
        ? 1
        : message.properties().get((String) arguments[0]);
  }

  private String text(Object[] arguments) {
    return Objects.toString(property(arguments), null);
  }

  private static Destination destination(Address address) {
    return address.isTopic()
        ? TestMessages.topic(address.name())
        : TestMessages.queue(address.name());
  }
}
