package org.justonce.messaging;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.artemis.core.io.AbstractSequentialFileFactory;
import org.apache.activemq.artemis.core.server.ActiveMQServer;

/** A broker takes messages, but nothing reaches its journal's files: as when its disk hangs. */
public final class StalledJournal {

  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Returns when the journal stalls. */
  public void begin(ActiveMQServer broker) {
    Object buffer = bufferOf(broker);
    Thread holder = new Thread(() -> hold(buffer));
    holder.setDaemon(true);
    holder.start();
    begun.join();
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

  private void hold(Object buffer) {
    synchronized (buffer) {
      begun.complete(null);
      ended.join();
    }
  }

  /** Lets the broker write what has waited. */
  public void end() {
    ended.complete(null);
  }
}
