package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.resource.ResourceException;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory;
import org.apache.activemq.artemis.ra.ActiveMQRAManagedConnectionFactory;
import org.junit.jupiter.api.Test;
import org.justonce.adapter.PairAdapter;

/** Tests which resource adapters follow the active broker. No test opens a connection. */
class ArtemisPairTest {

  private static final String HOSTS = "127.0.0.1:1,127.0.0.1:2";

  private final PairAdapter listenersAdapter = adapter(HOSTS);

  /** WildFly gives the senders such an adapter. */
  @Test
  void aSeparateAdapterWithTheSamePropertiesFollowsToo() throws Exception {
    PairAdapter sendersAdapter = adapter(HOSTS);
    assertThat(sendersAdapter).isEqualTo(listenersAdapter);

    assertThat(listenersPair().withAdapterOf(factory(sendersAdapter))).hasSize(2);
  }

  @Test
  void aSharedAdapterIsListedOnce() throws Exception {
    assertThat(listenersPair().withAdapterOf(factory(listenersAdapter))).hasSize(1);
  }

  @Test
  void anAdapterOfOtherBrokersIsLeftAlone() throws Exception {
    PairAdapter otherAdapter = adapter("127.0.0.1:1,127.0.0.1:3");

    assertThat(listenersPair().withAdapterOf(factory(otherAdapter))).hasSize(1);
  }

  private ArtemisPair listenersPair() throws Exception {
    return ArtemisPair.of(factory(listenersAdapter)).orElseThrow();
  }

  private static PairAdapter adapter(String hosts) {
    PairAdapter adapter = new PairAdapter();
    adapter.setConnectorClassName(NettyConnectorFactory.class.getName());
    adapter.setConnectionParameters("host=" + hosts + ";port=1");
    return adapter;
  }

  private static ConnectionFactory factory(PairAdapter adapter) throws ResourceException {
    ActiveMQRAManagedConnectionFactory factory = new ActiveMQRAManagedConnectionFactory();
    factory.setResourceAdapter(adapter);
    return (ConnectionFactory) factory.createConnectionFactory();
  }
}
