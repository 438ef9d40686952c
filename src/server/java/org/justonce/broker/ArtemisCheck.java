package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.jms.ConnectionFactory;
import org.justonce.library.check.ReflectionCheck;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;

/** Warns at the start if Artemis' resource adapter lacks a member that is used by reflection. */
@ApplicationScoped
class ArtemisCheck {

  private static final String MEMBERS =
      """
      ra.ActiveMQRAConnectionFactoryImpl getResourceAdapter
      ra.ActiveMQResourceAdapter getActivations getUserName getPassword knownConnectionFactories newConnectionFactory getProperties
      ra.ConnectionFactoryProperties getParsedConnectionParameters getParsedConnectorClassNames setParsedConnectionParameters setParsedConnectorClassNames
      ra.inflow.ActiveMQActivation getActivationSpec.getDestination getActivationSpec.getMaxSession getConnectionFactory startReconnectThread handlers
      ra.inflow.ActiveMQMessageHandler connected consumer.isClosed
      core.client.impl.ClientConsumerImpl stopped
      core.client.impl.ServerLocatorImpl cleanup factories
      core.client.impl.ClientSessionFactoryImpl connection.getRemoteAddress connection.getTransportConnection.forceClose
      api.core.Pair getA
      jms.client.ActiveMQConnection getSessionFactory
      jms.client.ActiveMQConnectionFactory getServerLocator setUseTopologyForLoadBalancing setReconnectAttempts setInitialConnectAttempts setConsumerWindowSize setCallTimeout"""
          .replaceAll("(?m)^", "org.apache.activemq.artemis.");

  void atStart(@Observes JobSchedule jobs) {
    try {
      check(BrokerQueries.ofApplication().factory());
    } catch (RuntimeException e) {
      Log.of(ArtemisCheck.class).trace("Cannot look up the connection factory", e);
    }
  }

  static void check(ConnectionFactory factory) {
    if (ArtemisActivation.isArtemis(factory)) {
      ReflectionCheck.warnIfMissing(
          factory, MEMBERS, "Lost consumers may not be replaced, and a broker pair not followed.");
    }
  }
}
