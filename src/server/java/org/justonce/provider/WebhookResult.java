package org.justonce.provider;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.justonce.messaging.Delivery;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.text.Sha256;

/** The result of verifying and translating a provider's webhook request. */
public sealed interface WebhookResult {

  /**
   * An event that is verified to come from the provider.
   *
   * @param id the same for each delivery of one event, 1 to 255 characters
   * @param body provider-neutral JSON, the same for each delivery; it may be malformed
   * @param isValidUtf8 false when the body was not UTF-8, so that characters were lost
   * @param movement when its money moved. It is not in the body, because a redelivery must have the
   *     hash that the inbox has stored.
   */
  record Verified(String id, String body, boolean isValidUtf8, MovementTime movement)
      implements WebhookResult {

    public Verified(String id, String body, boolean isValidUtf8) {
      this(id, body, isValidUtf8, MovementTime.UNKNOWN);
    }

    public Verified withMovement(MovementTime time) {
      return new Verified(id, body, isValidUtf8, time);
    }

    /** Wraps a status polled from the provider as an event. Equal results get the same id. */
    public static Verified ofLookup(String text) {
      return new Verified("lookup:" + Sha256.hex(text), text, true);
    }

    /** Builds the event that reports an authorization hold as cancelled or expired. */
    public static Verified ofEndedHold(AuthorizationSnapshot hold, boolean isCancelled) {
      JsonObjectBuilder data =
          JSON.createObjectBuilder()
              .add("orderId", hold.orderId())
              .add("providerRef", hold.providerRef())
              .add("amountMinor", hold.hold().payment().amountMinor())
              .add("currency", hold.currency())
              .add("reason", isCancelled ? "cancelled" : "expired");
      return ofLookup(
          JSON.createObjectBuilder()
              .add("type", PaymentEventReader.AUTHORIZATION_ENDED)
              .add("data", data)
              .build()
              .toString());
    }

    public Delivery toDelivery(String provider) {
      return new Delivery("webhook:" + provider, id, body);
    }

    public static Verified of(String id, byte[] event) {
      return new Verified(id, new String(event, StandardCharsets.UTF_8), isUtf8(event));
    }
  }

  private static boolean isUtf8(byte[] text) {
    try {
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text));
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  /** A verified event that is irrelevant here, or that only repeats another type of event. */
  record Ignored() implements WebhookResult {}

  /** Verification failed. A null reason (no signature, or unknown provider) is not recorded. */
  record Rejected(ProviderEventStore.Reason reason) implements WebhookResult {}
}
