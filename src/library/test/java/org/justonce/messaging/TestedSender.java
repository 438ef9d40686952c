package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.text.SharedJson.JSON;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;

/** Makes events as the outbox does, and sends messages as the relays do. */
public final class TestedSender {

  private TestedSender() {}

  public static WaitingEvent event(String stream, int sequence) {
    return Outbox.event(
        stream, sequence, "item.stocked", Instant.now(), JSON.createObjectBuilder().build());
  }

  /** The event as {@link Outbox#appendTo} stores it. */
  public static WaitingEvent boundFor(String destination, WaitingEvent event) {
    return event.boundFor(Address.parse(destination));
  }

  /** Sends as this user of the Artemis at this address. */
  public static void send(
      String url, String user, String password, List<OutgoingMessage> messages) {
    try (var factory =
        new ActiveMQConnectionFactory(url + "?confirmationWindowSize=1048576", user, password)) {
      TransactedSender.Result<OutgoingMessage> result =
          new TransactedSender(factory, "_AMQ_DUPL_ID", true)
              .send(
                  List.of(messages),
                  Function.identity(),
                  System.nanoTime() + Duration.ofHours(1).toNanos());
      assertThat(result.sent()).as(() -> result.cause().toString()).hasSameSizeAs(messages);
    }
  }
}
