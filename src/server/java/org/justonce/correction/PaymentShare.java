package org.justonce.correction;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.sql.Identifiers;
import org.justonce.text.StoredText;

/**
 * The part of a split payment that goes to one order.
 *
 * @param amountMinor in minor units of the payment's currency, at least 1
 */
public record PaymentShare(
    @NotNull @Size(min = 1, max = 255) @StoredText String orderId,
    @Min(1) long amountMinor,
    AmountRule rule) {

  public static final int MAX_SHARES = 100;

  /** Reads the field {@code shares}, and adds any errors to the document. */
  public static List<PaymentShare> readAll(RequestDocument document) {
    Set<String> orderIds = new HashSet<>();
    List<PaymentShare> shares = new ArrayList<>();
    for (RequestDocument item : readItems(document, MAX_SHARES)) {
      PaymentShare share =
          new PaymentShare(
              Identifiers.inSmallLetters(item.text("orderId")),
              item.int64("amountMinor"),
              AmountRule.read(item));
      item.check(share);
      if (share.orderId() != null && !orderIds.add(share.orderId())) {
        item.note("orderId", "form", "must not have two shares");
      }
      shares.add(share);
    }
    return List.copyOf(shares);
  }

  /** Returns the items of the field {@code shares}, and notes an error for none or too many. */
  public static List<RequestDocument> readItems(RequestDocument document, int maxItems) {
    List<RequestDocument> items = document.objects("shares", maxItems);
    if (document.errors().isEmpty() && (items.isEmpty() || items.size() > maxItems)) {
      document.note("shares", "size", "must have 1 to " + maxItems + " items");
    }
    return items;
  }

  /** The share in the form that {@link #readAll} reads. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("orderId", orderId)
        .add("amountMinor", amountMinor)
        .addAll(rule.json())
        .build();
  }
}
