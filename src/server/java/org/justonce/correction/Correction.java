package org.justonce.correction;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.sql.Identifiers;
import org.justonce.text.NullableText;
import org.justonce.text.StoredText;

/**
 * An operator's correction of the books. None sends money. Each {@code read} notes its errors in
 * the document.
 */
public sealed interface Correction {

  /** The id of the payment, order or reversal that is corrected. */
  String targetId();

  /** The other fields, in the form that {@code read} reads. */
  JsonObject json();

  /** Takes a payment from its order, and applies it to another unless {@code orderId} is null. */
  record Move(
      String targetId, @Size(min = 1, max = 255) @StoredText String orderId, AmountRule rule)
      implements Correction {

    public static Move read(RequestDocument document, String paymentId) {
      Move move =
          new Move(
              paymentId,
              Identifiers.inSmallLetters(document.optionalText("orderId")),
              AmountRule.read(document));
      document.check(move);
      return move;
    }

    @Override
    public JsonObject json() {
      return rule.json().add("orderId", NullableText.of(orderId)).build();
    }
  }

  /** Says that two payments are the same money. */
  record Merge(String targetId, @NotNull @Size(min = 1, max = 36) @StoredText String paymentId)
      implements Correction {

    public static Merge read(RequestDocument document, String paymentId) {
      Merge merge = new Merge(paymentId, Identifiers.inSmallLetters(document.text("paymentId")));
      document.check(merge);
      return merge;
    }

    @Override
    public JsonObject json() {
      return JSON.createObjectBuilder().add("paymentId", paymentId).build();
    }
  }

  /**
   * Gives up what an order is still due or owed.
   *
   * @param isUncollectable whether an open order ends as cancelled, and not as paid
   */
  record WriteOff(String targetId, boolean isUncollectable) implements Correction {

    public static WriteOff read(RequestDocument document, String orderId) {
      return new WriteOff(orderId, document.optionalTruth("uncollectable"));
    }

    @Override
    public JsonObject json() {
      return isUncollectable
          ? JSON.createObjectBuilder().add("uncollectable", true).build()
          : JsonValue.EMPTY_JSON_OBJECT;
    }
  }

  /** Divides a refund or dispute among its receipt's payments; the shares are by payment id. */
  record Assign(String targetId, Map<String, Long> shares) implements Correction {

    private static final int MAX_SHARES = 500;

    private record Share(
        @NotNull @Size(min = 1, max = 36) @StoredText String paymentId, @Min(1) long amountMinor) {}

    public static Assign read(RequestDocument document, String reversalId) {
      Map<String, Long> shares = new LinkedHashMap<>();
      for (RequestDocument item : PaymentShare.readItems(document, MAX_SHARES)) {
        Share share =
            new Share(
                Identifiers.inSmallLetters(item.text("paymentId")), item.int64("amountMinor"));
        item.check(share);
        if (share.paymentId() != null
            && shares.put(share.paymentId(), share.amountMinor()) != null) {
          item.note("paymentId", "form", "must not have two shares");
        }
      }
      return new Assign(reversalId, shares);
    }

    @Override
    public JsonObject json() {
      JsonArrayBuilder array = JSON.createArrayBuilder();
      new TreeMap<>(shares)
          .forEach(
              (id, minor) ->
                  array.add(
                      JSON.createObjectBuilder().add("paymentId", id).add("amountMinor", minor)));
      return JSON.createObjectBuilder().add("shares", array).build();
    }
  }
}
