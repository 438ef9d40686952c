package org.justonce.broker;

import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The consumers that Artemis' resource adapter runs for one message-driven bean. When the broker
 * closes them, the adapter neither reports nor replaces them, and Jakarta EE has no API for them.
 *
 * <p>Uses reflection, because WildFly and Payara hide the adapter's classes from applications.
 */
record ArtemisActivation(String queue, Object activation) {

  /** All activations of the factory's resource adapter; empty if the provider is not Artemis. */
  static Optional<List<ArtemisActivation>> allOf(ConnectionFactory factory)
      throws ReflectiveOperationException {
    if (!isArtemis(factory)) {
      return Optional.empty();
    }
    Map<?, ?> bySpecification =
        (Map<?, ?>) call(call(factory, "getResourceAdapter"), "getActivations");
    List<ArtemisActivation> all = new ArrayList<>();
    for (Object activation : bySpecification.values().toArray()) {
      all.add(
          new ArtemisActivation(
              String.valueOf(call(call(activation, "getActivationSpec"), "getDestination")),
              activation));
    }
    return Optional.of(all);
  }

  static boolean isArtemis(ConnectionFactory factory) {
    return factory.getClass().getName().startsWith("org.apache.activemq.artemis.ra.");
  }

  int configuredConsumers() throws ReflectiveOperationException {
    return (Integer) call(call(activation, "getActivationSpec"), "getMaxSession");
  }

  /** The number of consumers that are connected and receive messages. */
  int activeConsumers() throws ReflectiveOperationException {
    int open = 0;
    for (Object handler : ((List<?>) field(activation, "handlers")).toArray()) {
      if (handler != null
          && (Boolean) field(handler, "connected")
          && takesMessages(field(handler, "consumer"))) {
        open++;
      }
    }
    return open;
  }

  /** A consumer that fails over while starting stays stopped, yet holds on to its messages. */
  private static boolean takesMessages(Object consumer) throws ReflectiveOperationException {
    return !(Boolean) call(consumer, "isClosed") && !(Boolean) field(consumer, "stopped");
  }

  /** Makes the adapter replace the consumers asynchronously, unless it is creating some. */
  void restart() throws ReflectiveOperationException {
    if (progress().createdConsumers() >= configuredConsumers()) {
      reconnect();
    }
  }

  /**
   * The progress of the adapter's current connection attempt.
   *
   * @param factory the connection factory, which is new for each attempt; null between attempts
   */
  record Progress(Object factory, int createdConsumers) {}

  Progress progress() throws ReflectiveOperationException {
    return new Progress(
        call(activation, "getConnectionFactory"), ((List<?>) field(activation, "handlers")).size());
  }

  /**
   * Drops the connections of an attempt, and starts another attempt. If a broker dies during an
   * attempt, the adapter keeps waiting for that broker although its backup is active.
   */
  void abandon(Progress attempt) throws ReflectiveOperationException {
    if (attempt.factory() != null) {
      call(call(attempt.factory(), "getServerLocator"), "cleanup");
    }
    reconnect();
  }

  private void reconnect() throws ReflectiveOperationException {
    activation
        .getClass()
        .getMethod("startReconnectThread", String.class)
        .invoke(activation, "consumers are missing");
  }

  static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }

  static Object field(Object target, String name) throws ReflectiveOperationException {
    for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          field.setAccessible(true);
          return field.get(target);
        }
      }
    }
    throw new NoSuchFieldException(name);
  }
}
