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
 * Replaces the connectors that a primary and backup broker announce with the configured ones. The
 * client fails over only to the announced backup, whose host name and trust store may be valid only
 * on the brokers' machines.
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
      Pair<TransportConfiguration, TransportConfiguration> announcedPair,
      TransportConfiguration currentConnector) {
    if (announcedPair.getB() == null) {
      return;
    }
    for (int i = 0; i < connectors.size(); i++) {
      if (TransportConfigurationUtil.isSameHost(connectors.get(i), currentConnector)) {
        announcedPair.setA(connectors.get(i));
        announcedPair.setB(connectors.get((i + 1) % connectors.size()));
      }
    }
  }
}
