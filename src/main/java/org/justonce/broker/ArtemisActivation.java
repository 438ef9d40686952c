package org.justonce.broker;

import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The consumers that Artemis' resource adapter runs for one message-driven bean. When the broker
 * closes them, the adapter neither tells nor makes new ones, and Jakarta EE has no way to ask.
 *
 * <p>By reflection: WildFly and Payara hide the adapter's classes from applications.
 */
record ArtemisActivation(String queue, Object activation) {

  /** All of the adapter behind a factory; empty for another provider. */
  static Optional<List<ArtemisActivation>> behind(ConnectionFactory factory)
      throws ReflectiveOperationException {
    if (!factory.getClass().getName().startsWith("org.apache.activemq.artemis.ra.")) {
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

  int wanted() throws ReflectiveOperationException {
    return (Integer) call(call(activation, "getActivationSpec"), "getMaxSession");
  }

  /** Those that are connected and open. */
  int consumers() throws ReflectiveOperationException {
    int open = 0;
    for (Object handler : ((List<?>) field(activation, "handlers")).toArray()) {
      if (handler != null
          && (Boolean) field(handler, "connected")
          && !(Boolean) call(field(handler, "consumer"), "isClosed")) {
        open++;
      }
    }
    return open;
  }

  /**
   * Has the adapter replace them in the background. False while it is still making some, which must
   * not be disturbed.
   */
  boolean restart() throws ReflectiveOperationException {
    boolean isSetUp = ((List<?>) field(activation, "handlers")).size() >= wanted();
    if (isSetUp) {
      activation
          .getClass()
          .getMethod("startReconnectThread", String.class)
          .invoke(activation, "consumers are missing");
    }
    return isSetUp;
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }

  private static Object field(Object target, String name) throws ReflectiveOperationException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(target);
  }
}
