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

/** Checks the queue state while the server has not activated any listener yet. */
class WatchedQueueTest {
  private Instant now = Instant.EPOCH;
  private final WatchedQueue queue =
      new WatchedQueue(new ConsumedQueue("orders", "orders"), () -> now);
  private BrokerQueries broker;

  @BeforeEach
  void createAdapter() throws ResourceException {
    ActiveMQRAManagedConnectionFactory outbound = new ActiveMQRAManagedConnectionFactory();
    outbound.setResourceAdapter(new PairAdapter());
    broker = new BrokerQueries((ConnectionFactory) outbound.createConnectionFactory());
  }

  @Test
  void aSlowStartIsNoFault() throws ReflectiveOperationException {
    checkForSeconds(45);

    assertThat(queue.state().consumers()).isZero();
    assertThat(queue.state().fault()).isNull();
  }

  @Test
  void aListenerThatIsNeverActivatedIsAFault() throws ReflectiveOperationException {
    checkForSeconds(75);

    assertThat(queue.state().fault()).startsWith("No listener of this server is active");
  }

  private void checkForSeconds(int seconds) throws ReflectiveOperationException {
    for (int second = 0; second < seconds; second++) {
      queue.checkListener(broker);
      now = now.plusSeconds(1);
    }
  }
}
