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
 * Artemis' resource adapter for a primary and backup pair of brokers. Its connection parameters may
 * begin with a list of hosts: {@code host=mq1,mq2:61617;port=61616;sslEnabled=true}. Each host gets
 * a connector with the other parameters. All connections have a {@link MessageSizeLimit}.
 */
public class PairAdapter extends ActiveMQResourceAdapter {

  private static final long serialVersionUID = 1L;
  private static final Pattern HOST_LIST = Pattern.compile("host=([^;=]+);(.*)", Pattern.DOTALL);
  private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.+]|[^:]+):([0-9]+)");

  @Override
  public void setConnectionParameters(String parameters) {
    super.setConnectionParameters(parameters == null ? null : expandHostList(parameters));
  }

  @Override
  public void start(BootstrapContext context) throws ResourceAdapterInternalException {
    List<Map<String, Object>> connectors = getProperties().getParsedConnectionParameters();
    if (connectors != null && connectors.size() > 1 && !getConnectorClassName().contains(",")) {
      setConnectorClassName(
          String.join(",", Collections.nCopies(connectors.size(), getConnectorClassName())));
      // Announced connectors have the brokers' host names and trust stores, not the client's.
      setUseTopologyForLoadBalancing(false);
      // The backoff of a new connection that has tried the passive broker, in milliseconds.
      setRetryInterval(100L);
      setRetryIntervalMultiplier(2.0);
      setMaxRetryInterval(2000L);
    }
    super.start(context);
  }

  @Override
  public ActiveMQConnectionFactory newConnectionFactory(ConnectionFactoryProperties properties) {
    if (isCopyOfAdapterConnectors(properties)) {
      // Fall back to the adapter's connectors, which the application points at the active broker.
      properties.setParsedConnectorClassNames(null);
    }
    ActiveMQConnectionFactory factory = super.newConnectionFactory(properties);
    factory.getServerLocator().addIncomingInterceptor(new MessageSizeLimit());
    List<TransportConfiguration> connectors = List.of(factory.getStaticConnectors());
    if (connectors.size() > 1) {
      factory.getServerLocator().addIncomingInterceptor(new ConfiguredConnectors(connectors));
    }
    return factory;
  }

  /** An application server copies the adapter's properties to each listener and connection pool. */
  private boolean isCopyOfAdapterConnectors(ConnectionFactoryProperties properties) {
    List<Map<String, Object>> connectors = properties.getParsedConnectionParameters();
    return !(properties instanceof ActiveMQRAProperties)
        && connectors != null
        && connectors.size() > 1
        && getConnectionParameters() != null
        && connectors.equals(ActiveMQRaUtils.parseConfig(getConnectionParameters()));
  }

  /** A host's own port goes last, because Artemis uses the last value of a repeated parameter. */
  private static String expandHostList(String parameters) {
    Matcher hostList = HOST_LIST.matcher(parameters);
    if (!hostList.matches()) {
      return parameters;
    }
    List<String> connectors = new ArrayList<>();
    for (String host : hostList.group(1).split(",", -1)) {
      if (host.isBlank()) {
        throw new IllegalArgumentException("justonce.broker.host has an empty entry");
      }
      Matcher hostAndPort = HOST_AND_PORT.matcher(host.strip());
      // The timeout lets a client go on to the other broker when a machine is down.
      connectors.add(
          "connect-timeout-millis=3000;"
              + (hostAndPort.matches()
                  ? "host=%s;%s;port=%s"
                      .formatted(
                          hostAndPort.group(1),
                          hostList.group(2).replaceFirst(";$", ""),
                          hostAndPort.group(2))
                  : "host=%s;%s".formatted(host.strip(), hostList.group(2))));
    }
    return String.join(",", connectors);
  }
}
