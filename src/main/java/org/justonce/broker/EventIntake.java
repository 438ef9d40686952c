package org.justonce.broker;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.io.IOCallback;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.core.persistence.StorageManager;
import org.apache.activemq.artemis.core.server.ActivateCallback;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServer.SERVER_STATE;
import org.apache.activemq.artemis.core.server.impl.AddressInfo;
import org.apache.activemq.artemis.reader.MessageUtil;
import org.apache.activemq.artemis.reader.TextMessageUtil;
import org.apache.activemq.artemis.utils.UUIDGenerator;
import org.justonce.messaging.EventTopic;
import org.justonce.messaging.EventWire;
import org.justonce.messaging.WaitingEvent;

/**
 * Gives events to the embedded broker without its client, which would pass each through seven
 * threads. The broker routes them, drops duplicates and writes its journal as for any sender.
 *
 * <p>What a client would have to wait for, cut into parts or be refused is not taken here. The
 * relay sends that by JMS.
 *
 * <p>Source: Artemis, {@code ServerSessionPacketHandler.onSessionSend} and {@code
 * ActiveMQMessageProducer.doSendx}.
 */
final class EventIntake implements ActivateCallback {
  /** In characters: well below what a client sends as a large message. */
  private static final int LONGEST_TEXT = 32_000;

  /** In bytes, for headers and properties; the buffer grows if they need more. */
  private static final int ROOM_BESIDE_THE_TEXT = 800;

  /** Subscribers with {@code noLocal} get only messages that name a connection. */
  private static final SimpleString CONNECTION = SimpleString.of("justonce-event-intake");

  private final ActiveMQServer server;
  private final UnstoredEvents unstored = new UnstoredEvents();

  /** Artemis may count a write as done that has failed, and stops only a moment later. */
  private volatile boolean hasFailed;

  private EventIntake(ActiveMQServer server) {
    this.server = server;
  }

  /** Of a broker that is started once. */
  static EventIntake of(ActiveMQServer server) {
    EventIntake intake = new EventIntake(server);
    server.registerActivateCallback(intake);
    server.registerBrokerPlugin(intake.unstored);
    server.registerIOCriticalErrorListener((cause, reason, file) -> intake.hasFailed = true);
    return intake;
  }

  /** As {@link EventWire#send}. */
  List<WaitingEvent> send(EventTopic topic, List<WaitingEvent> events, long deadline)
      throws InterruptedException {
    List<WaitingEvent> small =
        events.stream().filter(event -> event.payload().length() <= LONGEST_TEXT).toList();
    if (small.isEmpty() || !takes(topic)) {
      return List.of();
    }
    Batch batch = new Batch(topic, small, deadline);
    if (!unstored.begin(small)) {
      return List.of();
    }
    batch.start();
    try {
      return batch.stored.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IllegalStateException("The embedded broker has not stored them in time", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private boolean takes(EventTopic topic) {
    if (!isRunning()) {
      return false;
    }
    AddressInfo address = server.getAddressInfo(SimpleString.of(topic.name()));
    return address != null
        && address.getRoutingTypes().contains(RoutingType.MULTICAST)
        && !server.getPagingManager().isDiskFull();
  }

  /** Whether the broker serves its clients. */
  boolean isRunning() {
    return server.getState() == SERVER_STATE.STARTED && server.isActive();
  }

  /** Whether the broker has taken the event, which is not on its disk yet. */
  private synchronized boolean route(EventTopic topic, WaitingEvent event) throws Exception {
    if (!isRunning()) {
      return false;
    }
    server.getPostOffice().route(message(topic, event), false);
    return true;
  }

  /** A broker that stops waits here for the event under way, as it does for its sessions. */
  @Override
  public synchronized void deActivate() {
    // to get the lock is all: the next event sees that the broker stops
  }

  /** What a JMS producer makes of the event. */
  private Message message(EventTopic topic, WaitingEvent event) {
    SimpleString text = SimpleString.of(event.payload());
    long id = server.getStorageManager().generateID();
    CoreMessage message = new CoreMessage(id, text.sizeof() + ROOM_BESIDE_THE_TEXT);
    message
        .setType(Message.TEXT_TYPE)
        .setAddress(topic.name())
        .setDurable(true)
        .setPriority((byte) jakarta.jms.Message.DEFAULT_PRIORITY)
        .setTimestamp(System.currentTimeMillis())
        .setUserID(UUIDGenerator.getInstance().generateUUID())
        .setRoutingType(RoutingType.MULTICAST)
        .putStringProperty(MessageUtil.CONNECTION_ID_PROPERTY_NAME, CONNECTION);
    topic
        .properties(event)
        .forEach((name, value) -> MessageUtil.setStringProperty(message, name, value));
    TextMessageUtil.writeBodyText(message.getBodyBuffer(), text);
    return message;
  }

  /** Routes events in a thread of the broker, and hears when all that it has routed is stored. */
  private final class Batch implements Runnable, IOCallback {
    private final Executor thread = server.getExecutorFactory().getExecutor();
    private final StorageManager storage = server.getStorageManager();
    private final CompletableFuture<List<WaitingEvent>> stored = new CompletableFuture<>();
    private final EventTopic topic;
    private final List<WaitingEvent> events;
    private final long deadline;
    private int routed;

    Batch(EventTopic topic, List<WaitingEvent> events, long deadline) {
      this.topic = topic;
      this.events = events;
      this.deadline = deadline;
    }

    /** Not in the caller's thread: an interrupt would close the broker's files. */
    void start() {
      try {
        thread.execute(this);
      } catch (RuntimeException | Error e) {
        fail(e);
      }
    }

    @Override
    public void run() {
      try {
        storage.setContext(storage.newContext(thread));
        for (WaitingEvent event : events) {
          if (System.nanoTime() - deadline >= 0 || !route(topic, event)) {
            break;
          }
          routed++;
        }
        storage.afterCompleteOperations(this);
      } catch (Exception | Error e) {
        fail(e);
      } finally {
        storage.clearContext();
      }
    }

    @Override
    public void done() {
      if (hasFailed) {
        fail(new IllegalStateException("The embedded broker cannot write"));
      } else {
        unstored.end();
        stored.complete(events.subList(0, routed));
      }
    }

    @Override
    public void onError(int code, String reason) {
      fail(new IllegalStateException(reason));
    }

    /**
     * Stops the broker, which knows ids now that its disk may lack. The next one reads the disk.
     */
    private void fail(Throwable cause) {
      stored.completeExceptionally(cause);
      if (!hasFailed && isRunning()) {
        server.getIoCriticalErrorListener().onIOException(cause, "Cannot store events", null);
      }
    }
  }
}
