package org.justonce.messaging.outbox;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.justonce.messaging.WaitingEvent;

/** The messages of some claimed streams whose time to live has ended at the given time. */
record ExpiredMessages(List<List<WaitingEvent>> streams, Instant now) {

  /** Returns what is left to send. */
  List<List<WaitingEvent>> streamsWithout() {
    return streams.stream()
        .map(stream -> stream.stream().filter(row -> !row.isExpiredAt(now)).toList())
        .filter(stream -> !stream.isEmpty())
        .toList();
  }

  /** Returns the expired messages before which nothing waits once these rows are sent. */
  List<WaitingEvent> reachedBy(List<WaitingEvent> sent) {
    Set<String> sentIds = sent.stream().map(WaitingEvent::id).collect(Collectors.toSet());
    return streams.stream()
        .flatMap(
            stream ->
                stream.stream()
                    .takeWhile(row -> sentIds.contains(row.id()) || row.isExpiredAt(now)))
        .filter(row -> !sentIds.contains(row.id()))
        .toList();
  }
}
