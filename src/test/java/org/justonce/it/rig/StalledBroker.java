package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A stand-alone broker whose disk stalls at the next event; see {@link BrokerStall}. */
public final class StalledBroker implements AutoCloseable {

  private final Path file;

  public StalledBroker(BrokerProcess broker) throws IOException {
    file = Files.createFile(broker.folder().resolve(BrokerStall.FILE));
  }

  /** Waits until the sender has given up on the event, and somebody tries again. */
  public void assertTheEventIsNotRepeated() {
    List<String> sent =
        await("a second try")
            .atMost(Duration.ofMinutes(3))
            .until(() -> Files.readAllLines(file), StalledBroker::hasASecondTry);
    assertThat(sent).as("the ids that were sent").doesNotHaveDuplicates();
  }

  private static boolean hasASecondTry(List<String> sent) {
    return sent.stream().anyMatch(line -> line.startsWith(BrokerStall.BARRIER))
        || sent.stream().distinct().count() < sent.size();
  }

  /** The disk writes again. */
  @Override
  public void close() throws IOException {
    Files.delete(file);
  }
}
