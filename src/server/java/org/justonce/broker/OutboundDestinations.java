package org.justonce.broker;

import java.util.List;
import java.util.stream.Stream;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.ConsumedQueue.Kind;
import org.justonce.messaging.jms.Destinations;

/** Where others consume what the server sends: the topic of its events, and the reply queues. */
public final class OutboundDestinations {

  private static final ConsumedQueue REPLIES =
      new ConsumedQueue("replies", "answers", Kind.QUEUE_PREFIX);

  private OutboundDestinations() {}

  public static List<ConsumedQueue> of(Destinations names) {
    Stream<ConsumedQueue> events =
        names.topic().map(topic -> new ConsumedQueue("order-events", topic, Kind.TOPIC)).stream();
    return Stream.concat(events, Stream.of(REPLIES)).toList();
  }
}
