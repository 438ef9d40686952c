package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StalledBroker;
import org.justonce.it.rig.TestBed;

/** Tests third-party clients and broker faults on a stand-alone Artemis of the embedded version. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class ClientsOfArtemisIT extends BrokerFaultsContract implements RequestReplyContract {
  ClientsOfArtemisIT(TestBed bed) {
    super(bed, "clients", BrokerProcess.start());
    brokerAdmin.giveUpSoon(PaymentQueue.RESULTS); // Dead-letters a message after two deliveries.
  }

  @Override
  public Site site() {
    return app;
  }

  @Override
  public ConnectionFactory broker(String user) {
    return ThirdPartyClients.withCredentials(new ActiveMQConnectionFactory(broker.url()), user);
  }

  @Test
  void oversizedMessagesAreRejected() throws JMSException {
    assertOversizedMessagesAreRejected();
  }

  @Test
  void aReplyThatIsRepeatedWhileTheDiskStallsSurvivesTheCrash() throws IOException {
    String replies = "answers." + id;
    await().until(() -> app.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
    try (MessagePartner partnerBeforeCrash =
            MessagePartner.at(broker.url(), BrokerUsers.PARTNER, replies);
        StalledBroker stall = new StalledBroker(broker)) {
      partnerBeforeCrash.send(ORDERS, id, orderJson("nobody"));
      stall.awaitSends(2);
      assertThat(app.rows().count("SELECT COUNT(due_at) FROM reply WHERE message_id = ?", id))
          .isOne();
      broker.kill();
    } finally {
      broker.restartIfStopped();
    }

    await().atMost(Duration.ofMinutes(4)).until(() -> brokerAdmin.messages(replies) > 0);
    try (MessagePartner partnerAfterCrash =
        MessagePartner.at(broker.url(), BrokerUsers.PARTNER, replies)) {
      assertThat(partnerAfterCrash.receive().correlationId()).isEqualTo(id);
    }
  }
}
