package org.justonce.it.rig;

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
import org.justonce.fixture.UncheckedIo;
import org.justonce.messaging.StalledJournal;

/**
 * A broker plugin that stalls the journal at the next event or reply, for as long as a control file
 * exists. It appends to that file the duplicate id of each message sent during the stall.
 */
public final class JournalStallPlugin implements ActiveMQServerMessagePlugin {

  static final String CONTROL_FILE = "stall";

  private final Path file;
  private final ActiveMQServer broker;
  private CompletableFuture<Void> stallEnd = CompletableFuture.completedFuture(null);

  public JournalStallPlugin(ActiveMQServer broker, Path folder) {
    this.broker = broker;
    this.file = folder.resolve(CONTROL_FILE);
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
    boolean isEventOrReply = message.containsProperty("id") || message.containsProperty("status");
    if (isEventOrReply && stallEnd.isDone()) {
      StalledJournal stall = new StalledJournal();
      stall.begin(broker);
      stallEnd = CompletableFuture.runAsync(this::awaitNoFile).thenRun(stall::end);
    }
    if (!stallEnd.isDone()) {
      appendLine(message.getDuplicateProperty().toString());
    }
  }

  private void awaitNoFile() {
    Awaitility.await().atMost(Duration.ofHours(1)).until(() -> Files.notExists(file));
  }

  private void appendLine(String line) {
    UncheckedIo.run(() -> Files.writeString(file, line + "\n", StandardOpenOption.APPEND));
  }
}
