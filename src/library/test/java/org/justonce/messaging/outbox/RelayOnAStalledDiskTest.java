package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.messaging.StallableBroker.DUPLICATE_ID;
import static org.justonce.messaging.StallableBroker.TOPIC;

import jakarta.jms.JMSRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.StallableBroker;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.platform.Database;
import org.justonce.throttle.Pace;

/** Tests the health that the outbox relay reports for a broker that responds but cannot write. */
@OnPostgres
@Timeout(180)
@Tag("landing")
class RelayOnAStalledDiskTest {

  private StallableBroker broker;
  private OutboxRows outbox;
  private Relay relay;

  @BeforeEach
  void start(TestDatabase database, @TempDir Path folder) throws Exception {
    database.execute("DELETE FROM outbox");
    outbox = new OutboxRows(database);
    broker = new StallableBroker(folder.resolve("broker"));
    broker.subscribe(null);

    relay =
        new Relay(
            "relay",
            outbox,
            new Database(),
            new TransactedSender(broker.shortTimeoutFactory(), DUPLICATE_ID, true),
            Optional.of(TOPIC),
            Duration.ofMinutes(10),
            10,
            new Pace()); // Pace applies backpressure to requests while the relay lags.
  }

  @AfterEach
  void stop() throws Exception {

    broker.stop();
  }

  @Test
  void theBrokerCountsAsDownUntilItWritesAgainEvenIfAnotherRelayHasTheEvent() {
    runUntilAllIsSent();
    assertThat(relay.reachesBroker()).isTrue();

    broker.stallJournal();
    outbox.append("e1", "a", 1);
    assertThatThrownBy(relay::run).isInstanceOf(JMSRuntimeException.class);
    assertThat(relay.reachesBroker()).isFalse();

    assertThat(outbox.claimed("another", Duration.ofMinutes(10), 1)).hasSize(1);
    assertThatThrownBy(relay::run).isInstanceOf(JMSRuntimeException.class);
    assertThat(relay.reachesBroker()).isFalse();

    broker.resumeJournal();
    outbox.endClaims(); // Expires the other relay's lease on the event.
    runUntilAllIsSent();
    assertThat(relay.reachesBroker()).isTrue();
    assertThat(broker.receiveAll()).containsOnly("payload of e1");
  }

  /** Retries, because on a busy machine the short timeout can expire with a healthy broker too. */
  private void runUntilAllIsSent() {
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptionsInstanceOf(JMSRuntimeException.class)
        .until(
            () -> {
              relay.run();
              return outbox.unsent() == 0;
            });
  }
}
