package org.justonce.refund;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.List;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.command.ReturnLines;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.text.NullableText;

/**
 * A refund as the API and the console show it. Fields that do not apply are null.
 *
 * @param orderId null for the refund of a payment that belongs to no order
 * @param reference the shop's id of the refund
 * @param providerRef the provider's id of the refunded payment
 * @param refundRef the provider's id of the refund
 * @param sentBy the provider that sends the money; the payment's, unless an operator has named
 *     another
 * @param failure the code of the reason why the refund failed
 * @param partOf the id of the first refund of a request that spans several payments
 * @param needsOperator whether the refund stays pending until an operator records its result
 * @param requestedBy the operator who requested the refund; null if the tenant did
 */
public record RefundView(
    String id,
    String orderId,
    RefundStatus status,
    long amountMinor,
    String currency,
    String reason,
    String reference,
    List<PlaceOrder.Line> returnLines,
    String provider,
    String providerRef,
    String refundRef,
    String sentBy,
    String failure,
    String partOf,
    boolean needsOperator,
    Instant requestedAt,
    Instant endedAt,
    String requestedBy,
    String endedBy,
    String note) {

  public ListCursor cursor() {
    return new ListCursor(requestedAt, id);
  }

  /** Returns the JSON with the operators' names and note, which tenants must not see. */
  public JsonObject jsonForOperators() {
    return JSON.createObjectBuilder(json())
        .add("askedBy", NullableText.of(requestedBy))
        .add("sentBy", sentBy)
        .add("endedBy", NullableText.of(endedBy))
        .add("note", NullableText.of(note))
        .build();
  }

  public JsonObject json() {
    JsonObjectBuilder json = JSON.createObjectBuilder().add("id", id);
    if (orderId != null) {
      json.add("orderId", orderId);
    }
    return json.add("status", status.name())
        .add("amountMinor", amountMinor)
        .add("currency", currency)
        .add("reason", NullableText.of(reason))
        .add("reference", NullableText.of(reference))
        .add("returnLines", ReturnLines.json(returnLines))
        .add("provider", provider)
        .add("providerRef", providerRef)
        .add("refundRef", NullableText.of(refundRef))
        .add("failure", NullableText.of(failure))
        .add("partOf", NullableText.of(partOf))
        .add("needsOperator", needsOperator)
        .add("askedAt", requestedAt.toString())
        .add("endedAt", NullableText.of(endedAt))
        .build();
  }
}
