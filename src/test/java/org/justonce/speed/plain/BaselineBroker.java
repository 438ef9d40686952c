package org.justonce.speed.plain;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;

/**
 * The baseline application's embedded Artemis broker, with a journal and duplicate detection as in
 * Justonce. It is used through the Artemis core client, without JMS, resource adapter or login, and
 * runs until the process exits.
 */
final class BaselineBroker {

  private static final String TOPIC = "events";
  private static final String URL = "vm://0";

  private final ClientSession session;
  private final ClientProducer producer;

  BaselineBroker() throws Exception {
    Configuration configuration =
        new ConfigurationImpl()
            .setJournalType(JournalType.NIO)
            .setMaxDiskUsage(-1)
            .setSecurityEnabled(false)
            .setJMXManagementEnabled(false)
            .addAcceptorConfiguration("in-vm", URL)
            .addAddressConfiguration(
                new CoreAddressConfiguration()
                    .setName(TOPIC)
                    .addRoutingType(RoutingType.MULTICAST));
    configuration.setBrokerInstance(Path.of(System.getProperty("server.output.dir")).toFile());
    ActiveMQServers.newActiveMQServer(configuration, true).start();
    session =
        ActiveMQClient.createServerLocator(URL).createSessionFactory().createTransactedSession();
    producer = session.createProducer(TOPIC);
  }

  /** Sends the events in one transaction, and returns when the broker has written them to disk. */
  void send(List<Map.Entry<String, String>> payloadsById) throws ActiveMQException {
    for (Map.Entry<String, String> event : payloadsById) {
      ClientMessage message = session.createMessage(Message.TEXT_TYPE, true);
      message.putStringProperty(Message.HDR_DUPLICATE_DETECTION_ID, event.getKey());
      producer.send(message.writeBodyBufferString(event.getValue()));
    }
    session.commit();
  }
}
