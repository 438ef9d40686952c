package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import org.justonce.admin.EventOrderId;
import org.justonce.messaging.DeadLetter;
import org.justonce.node.json.NullableText;

/** How the API shows a dead letter. */
final class DeadLetterView {

  private DeadLetterView() {}

  static JsonObject json(DeadLetter letter) {
    DeadLetter.DeadMessage message = letter.message();
    return JSON.createObjectBuilder()
        .add("id", message.id().encode())
        .add("messageId", message.id().name())
        .add("brokersId", NullableText.of(message.brokersId()))
        .add("queue", message.queue())
        .add("recipient", NullableText.of(message.id().recipient()))
        .add("sentAt", message.sentAt().toString())
        .add("expiredAt", NullableText.of(message.expiredAt()))
        .add("failure", letter.failure().map(DeadLetterView::json).orElse(JsonValue.NULL))
        .add("orderId", NullableText.of(EventOrderId.extract(message.text())))
        .add("type", NullableText.of(message.type()))
        .add("correlationId", NullableText.of(message.correlationId()))
        .add("priority", message.priority())
        .add("persistent", message.persistent())
        .add("text", NullableText.of(message.text()))
        .add("textLength", message.length())
        .build();
  }

  private static JsonValue json(DeadLetter.Failure failure) {
    return JSON.createObjectBuilder()
        .add("reason", failure.reason())
        .add("deliveryCount", failure.deliveryCount())
        .add("failedAt", failure.failedAt().toString())
        .build();
  }
}
