package org.justonce.messaging;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.artemis.core.io.AbstractSequentialFileFactory;
import org.apache.activemq.artemis.core.server.ActiveMQServer;

/** Simulates a hanging disk: the broker accepts messages, but cannot write its journal. */
public final class StalledJournal {

  private final CompletableFuture<Void> stallStarted = new CompletableFuture<>();
  private final CompletableFuture<Void> stallEnded = new CompletableFuture<>();

  /** Stalls the journal, and returns once it is blocked. */
  public void begin(ActiveMQServer broker) {
    Object buffer = bufferOf(broker);
    Thread holder = new Thread(() -> lockUntilStallEnds(buffer));
    holder.setDaemon(true);
    holder.start();
    stallStarted.join();
  }

  private static Object bufferOf(ActiveMQServer broker) {
    try {
      Field buffer = AbstractSequentialFileFactory.class.getDeclaredField("timedBuffer");
      buffer.setAccessible(true);
      return buffer.get(broker.getStorageManager().getJournalSequentialFileFactory());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Artemis buffers its journal in another way", e);
    }
  }

  private void lockUntilStallEnds(Object buffer) {
    synchronized (buffer) {
      stallStarted.complete(null);
      stallEnded.join();
    }
  }

  /** Lets the broker write its journal again. */
  public void end() {
    stallEnded.complete(null);
  }
}
