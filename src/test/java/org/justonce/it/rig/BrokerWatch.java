package org.justonce.it.rig;

import javax.transaction.xa.XAResource;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ServerLocator;

/** Counts what is in a broker's queues, without taking it. */
public final class BrokerWatch implements AutoCloseable {

  private final ServerLocator locator;
  private final ClientSession session;

  private BrokerWatch(ServerLocator locator, ClientSession session) {
    this.locator = locator;
    this.session = session;
  }

  public static BrokerWatch at(String brokerUrl) {
    try {
      ServerLocator locator = ActiveMQClient.createServerLocator(brokerUrl);
      ClientSession session =
          locator
              .createSessionFactory()
              .createSession(
                  ServerSetup.BROKER_USER,
                  ServerSetup.BROKER_PASSWORD,
                  false,
                  true,
                  true,
                  false,
                  locator.getAckBatchSize());
      return new BrokerWatch(locator, session);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** What waits or is being delivered. */
  public long messages(String queue) {
    try {
      return session.queueQuery(SimpleString.of(queue)).getMessageCount();
    } catch (ActiveMQException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Transactions that are prepared and wait for somebody's decision. */
  public static int inDoubt(String brokerUrl) {
    try (ServerLocator locator = ActiveMQClient.createServerLocator(brokerUrl);
        ClientSession session =
            locator
                .createSessionFactory()
                .createSession(
                    ServerSetup.BROKER_USER,
                    ServerSetup.BROKER_PASSWORD,
                    true,
                    false,
                    false,
                    false,
                    locator.getAckBatchSize())) {
      return session.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN).length;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    locator.close();
  }
}
