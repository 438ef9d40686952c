package org.justonce.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.justonce.platform.Log;

/**
 * Sends the next event of many streams at once. The broker then writes them to its disk together.
 *
 * <p>It does not find out why an event was not confirmed: {@link EventSender} sends that one again
 * by itself, under the same duplicate id.
 */
final class EventBurst {
  private static final Log LOG = Log.of(EventBurst.class);

  private final Supplier<EventWire> wires;
  private boolean isFailing;

  /** Asks for a wire for each burst, and closes it afterwards. */
  EventBurst(Supplier<EventWire> wires) {
    this.wires = wires;
  }

  /**
   * Sends the streams until the deadline, each event after the one before it was confirmed.
   *
   * <p>Transaction: none may be active.
   *
   * @param streams the events of each in their order; none is empty
   * @param deadline by {@link System#nanoTime()}
   * @return the events that the broker has confirmed; others may have arrived too
   */
  List<WaitingEvent> send(List<List<WaitingEvent>> streams, long deadline)
      throws InterruptedException {
    List<WaitingEvent> sent = new ArrayList<>();
    try (EventWire wire = wires.get()) {
      List<List<WaitingEvent>> waiting = streams;
      while (!waiting.isEmpty()) {
        List<WaitingEvent> heads = waiting.stream().map(stream -> stream.get(0)).toList();
        List<WaitingEvent> confirmed = wire.send(heads, deadline);
        sent.addAll(confirmed);
        waiting = behind(confirmed, waiting);
      }
      isFailing = false;
    } catch (RuntimeException e) {
      if (!isFailing) {
        LOG.info("Cannot send events together; sending them one by one: " + e.getMessage());
      }
      isFailing = true;
    }
    return sent;
  }

  /** What follows these heads in their streams. */
  private static List<List<WaitingEvent>> behind(
      List<WaitingEvent> heads, List<List<WaitingEvent>> streams) {
    Set<String> ids = heads.stream().map(WaitingEvent::id).collect(Collectors.toSet());
    return streams.stream()
        .filter(stream -> stream.size() > 1 && ids.contains(stream.get(0).id()))
        .map(stream -> stream.subList(1, stream.size()))
        .toList();
  }
}
