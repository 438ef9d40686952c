package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import org.justonce.messaging.StoredEvent;
import org.justonce.node.json.NullableText;

/** An event of the outbox as the admin API shows it. */
final class OutboxEventView {

  private OutboxEventView() {}

  static JsonObject json(StoredEvent event) {
    return builder(event).build();
  }

  /**
   * With how its body looks from outside.
   *
   * @param waitsFor the parked event for which it waits; null when there is none
   */
  static JsonObject json(StoredEvent event, StoredEvent.Payload payload, String waitsFor) {
    return builder(event)
        .add("waitsFor", NullableText.of(waitsFor))
        .add("payloadBytes", payload.bytes())
        .add("payloadSha256", payload.sha256())
        .build();
  }

  private static JsonObjectBuilder builder(StoredEvent event) {
    return JSON.createObjectBuilder()
        .add("id", event.id())
        .add("stream", event.stream())
        .add("sequence", event.sequence())
        .add("type", event.type())
        .add("state", event.state().name())
        .add("claimedBy", NullableText.of(event.claimedBy()))
        .add("claimedUntil", NullableText.of(event.claimedUntil()))
        .add("createdAt", event.createdAt().toString())
        .add("sentAt", NullableText.of(event.sentAt()))
        .add("parkedAt", NullableText.of(event.parkedAt()));
  }
}
