package org.justonce.adapter;

import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapterInternalException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.TransportConfiguration;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.ra.ActiveMQRAProperties;
import org.apache.activemq.artemis.ra.ActiveMQRaUtils;
import org.apache.activemq.artemis.ra.ActiveMQResourceAdapter;
import org.apache.activemq.artemis.ra.ConnectionFactoryProperties;

/**
 * Artemis' resource adapter, whose connection parameters may begin with a list of hosts: {@code
 * host=mq1,mq2:61617;port=61616;sslEnabled=true}. Each host gets a connector with the other
 * parameters.
 */
public class PairAdapter extends ActiveMQResourceAdapter {

  private static final long serialVersionUID = 1L;
  private static final Pattern HOSTS = Pattern.compile("host=([^;=]+);(.*)", Pattern.DOTALL);
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.+]|[^:]+):([0-9]+)");

  @Override
  public void setConnectionParameters(String parameters) {
    super.setConnectionParameters(parameters == null ? null : forEachHost(parameters));
  }

  @Override
  public void start(BootstrapContext context) throws ResourceAdapterInternalException {
    List<Map<String, Object>> connectors = getProperties().getParsedConnectionParameters();
    if (connectors != null && connectors.size() > 1 && !getConnectorClassName().contains(",")) {
      setConnectorClassName(
          String.join(",", Collections.nCopies(connectors.size(), getConnectorClassName())));
      // the connectors that brokers announce have their own names and trust stores
      setUseTopologyForLoadBalancing(false);
      // a new connection waits so long after trying the passive broker
      setRetryInterval(100L);
      setRetryIntervalMultiplier(2.0);
      setMaxRetryInterval(2000L);
    }
    super.start(context);
  }

  @Override
  public ActiveMQConnectionFactory newConnectionFactory(ConnectionFactoryProperties properties) {
    if (repeatsThePair(properties)) {
      // so it gets the adapter's own connectors, which the application points at the active broker
      properties.setParsedConnectorClassNames(null);
    }
    ActiveMQConnectionFactory factory = super.newConnectionFactory(properties);
    List<TransportConfiguration> connectors = List.of(factory.getStaticConnectors());
    if (connectors.size() > 1) {
      factory.getServerLocator().addIncomingInterceptor(new ConfiguredConnectors(connectors));
    }
    return factory;
  }

  /** A server copies the adapter's properties to each listener and pool. */
  private boolean repeatsThePair(ConnectionFactoryProperties properties) {
    List<Map<String, Object>> own = properties.getParsedConnectionParameters();
    return !(properties instanceof ActiveMQRAProperties)
        && own != null
        && own.size() > 1
        && getConnectionParameters() != null
        && own.equals(ActiveMQRaUtils.parseConfig(getConnectionParameters()));
  }

  /** Of two values for one parameter, Artemis takes the later. */
  private static String forEachHost(String parameters) {
    Matcher list = HOSTS.matcher(parameters);
    if (!list.matches()) {
      return parameters;
    }
    List<String> connectors = new ArrayList<>();
    for (String host : list.group(1).split(",", -1)) {
      if (host.isBlank()) {
        throw new IllegalArgumentException("justonce.broker.host has an empty entry");
      }
      Matcher both = WITH_PORT.matcher(host.strip());
      // a machine that is down must not keep clients from the other
      connectors.add(
          "connect-timeout-millis=3000;"
              + (both.matches()
                  ? "host=%s;%s;port=%s"
                      .formatted(both.group(1), list.group(2).replaceFirst(";$", ""), both.group(2))
                  : "host=%s;%s".formatted(host.strip(), list.group(2))));
    }
    return String.join(",", connectors);
  }
}
