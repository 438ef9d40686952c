package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.awaitility.Awaitility;
import org.justonce.messaging.StalledJournal;

/**
 * In the process of a broker: from the next event or reply on, the journal stalls for as long as a
 * file exists. That file gets a line with the duplicate id of each message that Justonce sends
 * meanwhile.
 */
public final class BrokerStall implements ActiveMQServerMessagePlugin {

  /** In the broker's folder. */
  static final String FILE = "stall";

  private final Path file;
  private final ActiveMQServer broker;
  private CompletableFuture<Void> over = CompletableFuture.completedFuture(null);

  /** For the broker of a {@link BrokerProcess} with this folder. */
  public BrokerStall(ActiveMQServer broker, Path folder) {
    this.broker = broker;
    this.file = folder.resolve(FILE);
  }

  @Override
  public synchronized void beforeSend(
      ServerSession session,
      Transaction transaction,
      Message message,
      boolean direct,
      boolean noAutoCreateQueue) {
    if (message.getDuplicateProperty() == null || Files.notExists(file)) {
      return;
    }
    boolean isEvent = message.containsProperty("id") || message.containsProperty("status");
    if (isEvent && over.isDone()) {
      StalledJournal stall = new StalledJournal();
      stall.begin(broker);
      over = CompletableFuture.runAsync(this::awaitNoFile).thenRun(stall::end);
    }
    if (!over.isDone()) {
      note(message.getDuplicateProperty().toString());
    }
  }

  private void awaitNoFile() {
    Awaitility.await().atMost(Duration.ofHours(1)).until(() -> Files.notExists(file));
  }

  private void note(String line) {
    try {
      Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
