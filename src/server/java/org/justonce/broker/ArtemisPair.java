package org.justonce.broker;

import static org.justonce.broker.ArtemisActivation.call;
import static org.justonce.broker.ArtemisActivation.field;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The pair of brokers that Artemis' resource adapter is configured with. It can force the adapter
 * to use one of them.
 *
 * <p>The adapter skips a broker that rejects connections, but not a broker that hangs and still
 * accepts them. A connection that fails over retries its own broker first, indefinitely. New
 * connections alternate between the brokers, and a listener starts only if all its connections
 * succeed.
 *
 * <p>Uses reflection, like {@link ArtemisActivation}.
 */
final class ArtemisPair {

  private static final long CALL_TIMEOUT_MS = 3_000;

  private final Object adapter;

  /** The parameters of the adapter's connectors. Each connection attempt reads these very maps. */
  private final List<Map<String, Object>> connectors;

  private final Map<String, Map<String, Object>> parametersByAddress = new LinkedHashMap<>();
  private final List<Map<String, Object>> originalParameters = new ArrayList<>();

  private ArtemisPair(Object adapter, List<Map<String, Object>> connectors) {
    this.adapter = adapter;
    this.connectors = connectors;
    for (Map<String, Object> connector : connectors) {
      Map<String, Object> copy = new HashMap<>(connector);
      originalParameters.add(copy);
      parametersByAddress.put(copy.get("host") + ":" + copy.getOrDefault("port", 61616), copy);
    }
  }

  /** The broker pair of the factory's adapter; empty for one broker or another JMS provider. */
  @SuppressWarnings("unchecked")
  static Optional<ArtemisPair> of(ConnectionFactory factory) throws ReflectiveOperationException {
    if (!ArtemisActivation.isArtemis(factory)) {
      return Optional.empty();
    }
    Object adapter = call(factory, "getResourceAdapter");
    Object connectors = call(call(adapter, "getProperties"), "getParsedConnectionParameters");
    return Optional.ofNullable((List<Map<String, Object>>) connectors)
        .map(all -> new ArtemisPair(adapter, all))
        .filter(pair -> pair.parametersByAddress.size() > 1);
  }

  /**
   * Returns this pair, plus the other factory's pair if that has a separate adapter for the same
   * brokers. WildFly gives each factory its own adapter.
   */
  @SuppressWarnings("ReferenceEquality") // Separate adapters with the same properties are equal.
  List<ArtemisPair> withAdapterOf(ConnectionFactory other) throws ReflectiveOperationException {
    return of(other)
        .filter(otherPair -> otherPair.adapter != adapter)
        .filter(
            otherPair ->
                otherPair.parametersByAddress.keySet().equals(parametersByAddress.keySet()))
        .map(otherPair -> List.of(this, otherPair))
        .orElse(List.of(this));
  }

  /** A new probe for each broker, in the configured order. */
  List<BrokerProbe> probes() throws ReflectiveOperationException {
    String user = (String) call(adapter, "getUserName");
    String password = (String) call(adapter, "getPassword");
    List<BrokerProbe> probes = new ArrayList<>();
    for (Map.Entry<String, Map<String, Object>> broker : parametersByAddress.entrySet()) {
      ConnectionFactory factory = factoryOf(broker.getValue());
      probes.add(new BrokerProbe(broker.getKey(), () -> factory.createConnection(user, password)));
    }
    return probes;
  }

  private ConnectionFactory factoryOf(Map<String, Object> connector)
      throws ReflectiveOperationException {
    Object adapterProperties = call(adapter, "getProperties");
    Class<?> type = adapterProperties.getClass().getSuperclass();
    Object properties = type.getConstructor().newInstance();
    List<?> classes = (List<?>) call(adapterProperties, "getParsedConnectorClassNames");
    set(properties, "setParsedConnectorClassNames", List.class, List.of(classes.get(0)));
    set(properties, "setParsedConnectionParameters", List.class, List.of(connector));
    Object factory =
        adapter.getClass().getMethod("newConnectionFactory", type).invoke(adapter, properties);
    set(factory, "setUseTopologyForLoadBalancing", boolean.class, false);
    set(factory, "setReconnectAttempts", int.class, 0);
    set(factory, "setInitialConnectAttempts", int.class, 1);
    set(factory, "setConsumerWindowSize", int.class, 0);
    set(factory, "setCallTimeout", long.class, CALL_TIMEOUT_MS);
    return (ConnectionFactory) factory;
  }

  /**
   * Points all connectors at one broker, and breaks the adapter's connections to any other. The
   * adapter then recovers as if that other broker had died.
   *
   * @param target a connection to the broker at this address
   */
  void redirectTo(String address, Connection target) throws ReflectiveOperationException {
    connectors.forEach(connector -> overwrite(connector, parametersByAddress.get(address)));
    Object targetAddress =
        call(field(call(target, "getSessionFactory"), "connection"), "getRemoteAddress");
    for (Object factory : factories()) {
      Object locator = call(factory, "getServerLocator");
      for (Object sessionFactory : ((Collection<?>) field(locator, "factories")).toArray()) {
        Object connection = sessionFactory == null ? null : field(sessionFactory, "connection");
        if (connection != null
            && !Objects.equals(targetAddress, call(connection, "getRemoteAddress"))) {
          call(call(connection, "getTransportConnection"), "forceClose");
        }
      }
    }
  }

  /** The listeners' and pools' factories. Takes no adapter lock, which a hung call may hold. */
  private List<Object> factories() throws ReflectiveOperationException {
    List<Object> all = new ArrayList<>();
    for (Object activation : ((Map<?, ?>) call(adapter, "getActivations")).values().toArray()) {
      all.add(call(activation, "getConnectionFactory"));
    }
    for (Object pool :
        ((Map<?, ?>) field(adapter, "knownConnectionFactories")).values().toArray()) {
      all.add(pool == null ? null : call(pool, "getA"));
    }
    all.removeIf(Objects::isNull);
    return all;
  }

  /** Gives the connectors their configured addresses back: the adapter outlives the application. */
  void restoreConnectors() {
    for (int i = 0; i < connectors.size(); i++) {
      overwrite(connectors.get(i), originalParameters.get(i));
    }
  }

  private static void overwrite(Map<String, Object> connector, Map<String, Object> parameters) {
    connector.putAll(parameters);
    connector.keySet().retainAll(parameters.keySet());
  }

  private static void set(Object target, String setter, Class<?> type, Object value)
      throws ReflectiveOperationException {
    target.getClass().getMethod(setter, type).invoke(target, value);
  }
}
