package org.justonce.adapter;

import java.util.List;
import org.apache.activemq.artemis.api.core.Interceptor;
import org.apache.activemq.artemis.api.core.Pair;
import org.apache.activemq.artemis.api.core.TransportConfiguration;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ClusterTopologyChangeMessage;
import org.apache.activemq.artemis.core.remoting.impl.TransportConfigurationUtil;
import org.apache.activemq.artemis.spi.core.protocol.RemotingConnection;

/**
 * Puts the configured connectors in the place of those that a pair of brokers announces. The client
 * fails over to the announced backup alone, whose host name and trust store are the brokers' own.
 */
record ConfiguredConnectors(List<TransportConfiguration> connectors) implements Interceptor {

  @Override
  public boolean intercept(Packet packet, RemotingConnection connection) {
    if (packet instanceof ClusterTopologyChangeMessage announcement && !announcement.isExit()) {
      replace(announcement.getPair(), connection.getTransportConnection().getConnectorConfig());
    }
    return true;
  }

  private void replace(
      Pair<TransportConfiguration, TransportConfiguration> announced, TransportConfiguration used) {
    if (announced.getB() == null) {
      return;
    }
    for (int i = 0; i < connectors.size(); i++) {
      if (TransportConfigurationUtil.isSameHost(connectors.get(i), used)) {
        announced.setA(connectors.get(i));
        announced.setB(connectors.get((i + 1) % connectors.size()));
      }
    }
  }
}
