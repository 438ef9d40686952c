package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A stand-alone broker whose disk stalls at the next event; see {@link BrokerStall}. */
public final class StalledBroker implements AutoCloseable {

  private final Path file;

  public StalledBroker(BrokerProcess broker) throws IOException {
    file = Files.createFile(broker.folder().resolve(BrokerStall.FILE));
  }

  /** Waits until this many sends, including retries, have reached the stalled broker. */
  public void awaitSends(int number) {
    await("sends to a stalled broker")
        .atMost(Duration.ofMinutes(3))
        .until(() -> Files.readAllLines(file).size() >= number);
  }

  /** Ends the stall. */
  @Override
  public void close() throws IOException {
    Files.delete(file);
  }
}
