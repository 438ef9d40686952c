package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Blocks a broker's disk writes from Justonce's next event or reply message until closed. */
public final class StalledBroker implements AutoCloseable {

  private final Path controlFile;

  public StalledBroker(BrokerProcess broker) throws IOException {
    controlFile = Files.createFile(broker.folder().resolve(JournalStallPlugin.CONTROL_FILE));
  }

  /** Waits until this many sends, including retries, have reached the stalled broker. */
  public void awaitSends(int number) {
    await("sends to a stalled broker")
        .atMost(Duration.ofMinutes(3))
        .until(() -> Files.readAllLines(controlFile).size() >= number);
  }

  @Override
  public void close() throws IOException {
    Files.delete(controlFile);
  }
}
