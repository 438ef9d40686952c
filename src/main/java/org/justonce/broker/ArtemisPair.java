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
 * The brokers that Artemis' resource adapter was given, and the means to make it use one of them.
 *
 * <p>The adapter gets past a broker that rejects connections, but not past one that hangs and still
 * accepts them. A connection that fails over tries its own broker first, without end. New ones take
 * the brokers in turn, and a listener starts only if all its connections succeed.
 *
 * <p>By reflection, as {@link ArtemisActivation}.
 */
final class ArtemisPair {

  private static final long CALL_TIMEOUT_MS = 3_000;

  private final Object adapter;

  /** The parameters of the adapter's connectors. Each connection attempt reads these very maps. */
  private final List<Map<String, Object>> connectors;

  private final Map<String, Map<String, Object>> configured = new LinkedHashMap<>();
  private final List<Map<String, Object>> original = new ArrayList<>();

  private ArtemisPair(Object adapter, List<Map<String, Object>> connectors) {
    this.adapter = adapter;
    this.connectors = connectors;
    for (Map<String, Object> connector : connectors) {
      Map<String, Object> copy = new HashMap<>(connector);
      original.add(copy);
      configured.put(copy.get("host") + ":" + copy.getOrDefault("port", 61616), copy);
    }
  }

  /** Empty for a single broker, and for another provider. */
  @SuppressWarnings("unchecked")
  static Optional<ArtemisPair> behind(ConnectionFactory factory)
      throws ReflectiveOperationException {
    if (!ArtemisActivation.isArtemis(factory)) {
      return Optional.empty();
    }
    Object adapter = call(factory, "getResourceAdapter");
    Object connectors = call(call(adapter, "getProperties"), "getParsedConnectionParameters");
    return Optional.ofNullable((List<Map<String, Object>>) connectors)
        .map(all -> new ArtemisPair(adapter, all))
        .filter(pair -> pair.configured.size() > 1);
  }

  /**
   * This, and the adapter of the other factory if that is another one for the same brokers. WildFly
   * gives each factory an adapter of its own.
   */
  List<ArtemisPair> withAdapterOf(ConnectionFactory other) throws ReflectiveOperationException {
    return behind(other)
        // adapters with the same properties are equal
        .filter(twin -> twin.adapter != adapter)
        .filter(twin -> twin.configured.keySet().equals(configured.keySet()))
        .map(twin -> List.of(this, twin))
        .orElse(List.of(this));
  }

  /** A new probe for each broker, in the configured order. */
  List<BrokerProbe> probes() throws ReflectiveOperationException {
    String user = (String) call(adapter, "getUserName");
    String password = (String) call(adapter, "getPassword");
    List<BrokerProbe> probes = new ArrayList<>();
    for (Map.Entry<String, Map<String, Object>> broker : configured.entrySet()) {
      ConnectionFactory factory = factoryOf(broker.getValue());
      probes.add(new BrokerProbe(broker.getKey(), () -> factory.createConnection(user, password)));
    }
    return probes;
  }

  private ConnectionFactory factoryOf(Map<String, Object> connector)
      throws ReflectiveOperationException {
    Object common = call(adapter, "getProperties");
    Class<?> type = common.getClass().getSuperclass();
    Object own = type.getConstructor().newInstance();
    List<?> classes = (List<?>) call(common, "getParsedConnectorClassNames");
    set(own, "setParsedConnectorClassNames", List.class, List.of(classes.get(0)));
    set(own, "setParsedConnectionParameters", List.class, List.of(connector));
    Object factory =
        adapter.getClass().getMethod("newConnectionFactory", type).invoke(adapter, own);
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
   * @param open a connection to the broker at this address
   */
  void leadTo(String address, Connection open) throws ReflectiveOperationException {
    connectors.forEach(connector -> overwrite(connector, configured.get(address)));
    Object wanted = call(field(call(open, "getSessionFactory"), "connection"), "getRemoteAddress");
    for (Object factory : factories()) {
      Object locator = call(factory, "getServerLocator");
      for (Object sessions : ((Collection<?>) field(locator, "factories")).toArray()) {
        Object connection = sessions == null ? null : field(sessions, "connection");
        if (connection != null && !Objects.equals(wanted, call(connection, "getRemoteAddress"))) {
          call(call(connection, "getTransportConnection"), "forceClose");
        }
      }
    }
  }

  /** Of listeners and pools. Read without the adapter's lock, which a hanging call may hold. */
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
  void release() {
    for (int i = 0; i < connectors.size(); i++) {
      overwrite(connectors.get(i), original.get(i));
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
