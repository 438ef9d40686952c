package org.justonce.order.command;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.TimestampField;
import org.justonce.text.StoredText;

/**
 * The optional fields of a new order.
 *
 * @param reference the shop's own number of the order, 1 to 64 characters in Unicode's form NFC;
 *     null for none
 * @param metadata key-value strings for the shop's own use
 * @param adjustments surcharges and discounts, up to {@value #MAX_ADJUSTMENTS}
 * @param expiresAt until when the stock stays reserved; null for the default
 * @param partialPayments whether the total may be paid in several payments
 * @param dueAt makes the order an invoice, which stays payable after this time; null for none
 * @param manualCapture whether its payment is only authorized, until the shop captures it
 */
public record OrderDetails(
    @Size(min = 1, max = OrderDetails.MAX_REFERENCE_LENGTH) @StoredText String reference,
    JsonObject metadata,
    @Size(max = OrderDetails.MAX_ADJUSTMENTS) List<@Valid Adjustment> adjustments,
    Instant expiresAt,
    boolean partialPayments,
    Instant dueAt,
    boolean manualCapture) {

  public static final OrderDetails NONE =
      new OrderDetails(null, JsonValue.EMPTY_JSON_OBJECT, List.of(), null, false, null, false);

  private static final int MAX_REFERENCE_LENGTH = 64;
  private static final int MAX_ADJUSTMENTS = 20;

  /** Reads the optional fields of an order, and adds any errors to the document. */
  static OrderDetails read(RequestDocument document) {
    OrderDetails details =
        new OrderDetails(
            Nfc.normalize(document.optionalText("reference")),
            Metadata.read(document),
            document.optionalObjects("adjustments", MAX_ADJUSTMENTS).stream()
                .map(Adjustment::read)
                .toList(),
            TimestampField.readOptional(document, "expiresAt"),
            document.optionalTruth("partialPayments"),
            TimestampField.readOptional(document, "dueAt"),
            readManualCapture(document));
    if (details.manualCapture() && details.partialPayments()) {
      document.note("capture", "form", "must not be manual with partialPayments");
    }
    if (!details.equals(NONE)) {
      document.check(details);
    }
    return details;
  }

  private static boolean readManualCapture(RequestDocument document) {
    String capture = document.optionalText("capture");
    if (capture != null && !List.of("automatic", "manual").contains(capture)) {
      document.note("capture", "form", "must be automatic or manual");
    }
    return "manual".equals(capture);
  }
}
