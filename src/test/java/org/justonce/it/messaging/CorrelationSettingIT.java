package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.messaging.PlainSender.RequestIds;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the setting {@code correlate-by} on a server that runs without the launcher. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@ExtendWith(TestBedExtension.class)
class CorrelationSettingIT {
  private static ServerSetup setup(TestBed bed, String name, String correlateBy) {
    return ServerSetup.postgres(name, bed.testArchive(), bed.postgres().create(name))
        .with("justonce.messages.correlate-by", correlateBy);
  }

  @Test
  void theSettingChoosesTheIdOnlyForRequestsThatChooseNone(TestBed bed) throws JMSException {
    try (AppServer server = bed.start(setup(bed, "by_message_id", "messageId"));
        ActiveMQConnectionFactory client =
            new ActiveMQConnectionFactory(server.setup().brokerUrl())) {
      ConnectionFactory broker = ThirdPartyClients.withCredentials(client, ServerSetup.BROKER_USER);

      assertThat(new PlainSender(RequestIds.MESSAGE_ID, false, true).run(broker))
          .containsExactly("201 by messageId", "422 by messageId", "201 by messageId");
      assertThat(new PlainSender(RequestIds.CORRELATE_BY_JMS_ID, true, false).run(broker))
          .containsExactly("201 by JMSMessageID", "422 by JMSMessageID", "201 by JMSMessageID");
    }
  }

  @Test
  void aRemovedValueStopsTheStartAndNamesTheStep(TestBed bed) {
    try (AppServer server = bed.launch(setup(bed, "by_both", "both"))) {
      await("the failed start")
          .atMost(AppServer.START)
          .until(() -> server.log().matches("(?s).*CWWKZ000[1-4][IEW].*"));

      assertThat(server.log())
          .contains("justonce.messages.correlate-by is 'both', which was removed", "Set it to")
          .doesNotContain("CWWKZ0001I"); // Open Liberty's "application started"
    }
  }
}
