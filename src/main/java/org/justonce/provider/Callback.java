package org.justonce.provider;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.justonce.messaging.Delivery;
import org.justonce.order.value.AuthorizationRequest;
import org.justonce.platform.Sha256;

/** What a request to the callbacks' door turned out to be. */
public sealed interface Callback {

  /**
   * The provider has sent it.
   *
   * @param id the same for each delivery of one event, 1 to 255 characters
   * @param event in the form that our API documents, the same for each delivery; it need not be
   *     readable
   * @param isText false when it was not UTF-8, and characters are missing
   */
  record Genuine(String id, String event, boolean isText) implements Callback {

    /** What a lookup has found: the same finding has the same id. */
    public static Genuine found(String text) {
      return new Genuine("lookup:" + Sha256.hex(text), text, true);
    }

    /** That a hold has ended without money. */
    public static Genuine ended(AuthorizationRequest hold, boolean isCancelled) {
      JsonObjectBuilder data =
          JSON.createObjectBuilder()
              .add("orderId", hold.orderId())
              .add("providerRef", hold.providerRef())
              .add("amountMinor", hold.hold().money().amountMinor())
              .add("currency", hold.currency())
              .add("reason", isCancelled ? "cancelled" : "expired");
      return found(
          JSON.createObjectBuilder()
              .add("type", PaymentEventReader.AUTHORIZATION_ENDED)
              .add("data", data)
              .build()
              .toString());
    }

    public Delivery from(String provider) {
      return new Delivery("webhook:" + provider, id, event);
    }

    public static Genuine of(String id, byte[] event) {
      return new Genuine(id, new String(event, StandardCharsets.UTF_8), isUtf8(event));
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

  /**
   * The provider has sent it, and it tells nothing that concerns us, or that others do not tell.
   */
  record NothingNew() implements Callback {}

  /**
   * It has not.
   *
   * @param reason null when there is nothing to note: nobody has signed it, or no such provider is
   *     known
   */
  record Refused(ProviderEvents.Reason reason) implements Callback {}
}
