package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.resource.ResourceException;
import java.time.Instant;
import org.apache.activemq.artemis.ra.ActiveMQRAManagedConnectionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.adapter.PairAdapter;
import org.justonce.messaging.ConsumedQueue;

/** Artemis' adapter in a server that has activated no listener yet. */
class WatchedQueueTest {
  private Instant now = Instant.EPOCH;
  private final WatchedQueue watched =
      new WatchedQueue(new ConsumedQueue("orders", "orders"), () -> now);
  private BrokerQuestions broker;

  @BeforeEach
  void makeTheAdapter() throws ResourceException {
    ActiveMQRAManagedConnectionFactory outbound = new ActiveMQRAManagedConnectionFactory();
    outbound.setResourceAdapter(new PairAdapter());
    broker = new BrokerQuestions((ConnectionFactory) outbound.createConnectionFactory());
  }

  @Test
  void aSlowStartIsNoFault() throws ReflectiveOperationException {
    lookFor(45);

    assertThat(watched.state().consumers()).isZero();
    assertThat(watched.state().fault()).isNull();
  }

  @Test
  void aListenerThatNeverComesIsOne() throws ReflectiveOperationException {
    lookFor(75);

    assertThat(watched.state().fault()).startsWith("No listener of this server is active");
  }

  private void lookFor(int seconds) throws ReflectiveOperationException {
    for (int second = 0; second < seconds; second++) {
      watched.lookAtListener(broker);
      now = now.plusSeconds(1);
    }
  }
}
