package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.RecordedResults;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * Tests that JMS senders get the same replies from this build as from each earlier release. The
 * recordings "schema-39", "schema-55" and "schema-71" are those of versions 1.0.0, 1.1.0 and 1.2.0.
 */
@Tag("landing")
@ExtendWith(TestBedExtension.class)
class ReleasedSendersIT {
  static final String RECORDING_NAME = "jms-senders";

  @Test
  void sendersGetTheirRecordedResults(TestBed bed) throws Exception {
    if (RecordedResults.releaseToRecord().isPresent()) {
      String release = RecordedResults.releaseToRecord().orElseThrow();
      Path war = RecordedResults.releasedBuild().orElseThrow().resolve("justonce.war");
      try (AppServer server =
          bed.start(ServerSetup.postgres("senders", war, bed.postgres().create("senders")))) {
        RecordedResults.of(release, RECORDING_NAME).record(runSenders(server, release, Map.of()));
      }
      return;
    }
    AppServer server = bed.onPostgres().server();
    Map<String, String> results =
        runSenders(server, "schema-55", RecordedResults.of("schema-55", RECORDING_NAME).expected());
    for (String release : List.of("schema-39", "schema-55", "schema-71")) {
      assertThat(results)
          .as(release)
          .containsAllEntriesOf(RecordedResults.of(release, RECORDING_NAME).expected());
    }
    assertThat(server.log())
        .contains(
            "Each gets two replies",
            "one reply under its messageId",
            "one reply under its JMSMessageID",
            "justonce.messages.correlate-by");
  }

  /** Runs all senders concurrently. A sender that expects no reply gets a short timeout. */
  static Map<String, String> runSenders(
      AppServer server, String release, Map<String, String> expected) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (ActiveMQConnectionFactory client =
        new ActiveMQConnectionFactory(server.setup().brokerUrl())) {
      ConnectionFactory broker = ThirdPartyClients.withCredentials(client, ServerSetup.BROKER_USER);
      Map<String, Future<List<String>>> runs = new TreeMap<>();
      ReleasedSenders.supportedBy(release)
          .forEach(
              (name, sender) -> {
                Duration timeout =
                    Duration.ofSeconds(PlainSender.NO_REPLY.equals(expected.get(name)) ? 5 : 60);
                runs.put(name, threads.submit(() -> sender.run(broker, timeout)));
              });
      Map<String, String> results = new TreeMap<>();
      for (Map.Entry<String, Future<List<String>>> run : runs.entrySet()) {
        results.put(run.getKey(), String.join(", ", run.getValue().get(5, TimeUnit.MINUTES)));
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }
}
