package org.justonce.refund;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.EachSkuOnce;
import org.justonce.order.command.PlaceOrder;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;
import org.justonce.text.StoredText;

/**
 * The command to refund part or all of an order.
 *
 * @param amountMinor in minor units of the order's currency; 0 only with returned lines
 * @param reason free text, 1 to 1024 characters; null for none
 * @param reference the shop's id of this refund within the order, 1 to 64 characters; null for none
 * @param returnLines the returned units, each sku once; empty for none
 * @param paymentId the payment to refund; null for any
 * @param key null for none; a refund is rejected unless it has a key or a reference
 */
public record RefundOrder(
    @Min(0) long amountMinor,
    @Size(min = 1, max = 1024) @StoredText String reason,
    @Size(min = 1, max = 64) @StoredText String reference,
    @NotNull @Size(max = PlaceOrder.MAX_LINES) @EachSkuOnce
        List<PlaceOrder.@Valid Line> returnLines,
    @Size(min = 1, max = 36) @StoredText String paymentId,
    RefundKey key) {

  public RefundOrder(
      long amountMinor, String reason, String reference, List<PlaceOrder.Line> returnLines) {
    this(amountMinor, reason, reference, returnLines, null, null);
  }

  /** Returns a copy with this key, which may be null. */
  public RefundOrder withKey(RefundKey requestKey) {
    return new RefundOrder(amountMinor, reason, reference, returnLines, paymentId, requestKey);
  }

  /** Reads the command, or throws a {@link ProblemException}: 422 {@code validation-failed}. */
  public static RefundOrder read(RequestDocument document) {
    RefundOrder command =
        new RefundOrder(
            document.int64("amountMinor"),
            document.optionalText("reason"),
            Nfc.normalize(document.optionalText("reference")),
            document.optionalObjects("returnLines", PlaceOrder.MAX_LINES).stream()
                .map(PlaceOrder.Line::readProduct)
                .toList(),
            Identifiers.inSmallLetters(document.optionalText("paymentId")),
            null);
    document.check(command);
    if (document.errors().isEmpty()
        && command.amountMinor() == 0
        && command.returnLines().isEmpty()) {
      document.note("amountMinor", "range", "must be at least 1 when nothing is returned");
    }
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
