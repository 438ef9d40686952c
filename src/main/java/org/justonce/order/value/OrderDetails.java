package org.justonce.order.value;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.justonce.application.json.Nfc;
import org.justonce.application.json.RequestDocument;
import org.justonce.application.json.TimeMember;
import org.justonce.platform.StoredText;

/**
 * What a shop may say of its order beside its lines.
 *
 * @param reference the shop's own number of the order, 1 to 64 characters in Unicode's form NFC;
 *     null for none
 * @param metadata texts by names, which mean nothing here
 * @param adjustments up to {@value #MOST_ADJUSTMENTS}
 * @param expiresAt until when the pieces are to be reserved; null for as long as is usual
 * @param partialPayments whether payments of any amount add up; else one pays the total
 * @param dueAt makes it an invoice, which stays payable after this time; null for none
 * @param manualCapture whether its payment is only held, until the shop captures it
 */
public record OrderDetails(
    @Size(min = 1, max = OrderDetails.LONGEST_REFERENCE) @StoredText String reference,
    JsonObject metadata,
    @Size(max = OrderDetails.MOST_ADJUSTMENTS) List<@Valid Adjustment> adjustments,
    Instant expiresAt,
    boolean partialPayments,
    Instant dueAt,
    boolean manualCapture) {

  /** For an order of which nothing more is said. */
  public static final OrderDetails NONE =
      new OrderDetails(null, JsonValue.EMPTY_JSON_OBJECT, List.of(), null, false, null, false);

  private static final int LONGEST_REFERENCE = 64;
  private static final int MOST_ADJUSTMENTS = 20;

  /** Reads them from the members of an order; wrong ones are noted. */
  static OrderDetails read(RequestDocument document) {
    OrderDetails details =
        new OrderDetails(
            Nfc.of(document.optionalText("reference")),
            Metadata.read(document),
            adjustments(document),
            TimeMember.optional(document, "expiresAt"),
            document.optionalTruth("partialPayments"),
            TimeMember.optional(document, "dueAt"),
            isManual(document));
    if (details.manualCapture() && details.partialPayments()) {
      document.note("capture", "form", "must not be manual with partialPayments");
    }
    if (!details.equals(NONE)) {
      document.check(details);
    }
    return details;
  }

  private static List<Adjustment> adjustments(RequestDocument document) {
    List<Adjustment> adjustments = new ArrayList<>();
    for (RequestDocument item : document.optionalObjects("adjustments", MOST_ADJUSTMENTS)) {
      adjustments.add(Adjustment.read(item));
    }
    return List.copyOf(adjustments);
  }

  private static boolean isManual(RequestDocument document) {
    String capture = document.optionalText("capture");
    if (capture != null && !List.of("automatic", "manual").contains(capture)) {
      document.note("capture", "form", "must be automatic or manual");
    }
    return "manual".equals(capture);
  }
}
