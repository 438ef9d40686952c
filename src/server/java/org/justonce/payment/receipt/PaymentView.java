package org.justonce.payment.receipt;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.Sort;
import org.justonce.payment.Door;
import org.justonce.payment.ResolutionAction;
import org.justonce.text.NullableText;

/**
 * A payment as the admin API and the console show it. Reference, amount and currency are null if
 * the provider's event was unreadable.
 *
 * @param providerRef the reference that the provider reported
 * @param bookedRef the generated reference under which the payment is stored, because another
 *     payment has the reported one; usually null
 * @param reason why the payment was not applied on arrival; null if it was applied
 * @param formerOrderId the order that the payment has left; null for none
 * @param resolution null until an unapplied payment is resolved
 * @param splitFrom the id of the payment of which this is a share; null for none
 * @param rawEvent the event as received; null if it was not stored or not loaded
 */
public record PaymentView(
    String id,
    Payment.Status status,
    String provider,
    String providerRef,
    String bookedRef,
    Long amountMinor,
    String currency,
    String reason,
    String claimedOrderId,
    String orderId,
    String formerOrderId,
    Door door,
    Instant recordedAt,
    Resolution resolution,
    String splitFrom,
    String rawEvent)
    implements Sort.Row {

  /** Selects the columns that {@link #read} needs. */
  public static final String SELECT =
      """
      SELECT id, status, provider, provider_ref, shared_ref, split_id, order_id, claimed_order_id, amount_minor,
        currency, reason, door, recorded_at, resolved_at, resolved_by, resolution_note, settled_as, named_order_id, receipt_id, tenant, claim,
        due_again_until FROM payment""";

  /**
   * How an unapplied payment was resolved.
   *
   * @param settledAs the id of the payment that now holds the money; null for none
   */
  public record Resolution(
      ResolutionAction action, String by, Instant at, String note, String settledAs) {

    private JsonObject json() {
      JsonObjectBuilder json =
          JSON.createObjectBuilder()
              .add("action", action.wireName())
              .add("by", by)
              .add("at", at.toString())
              .add("note", note);
      return (settledAs == null ? json : json.add("settledAs", settledAs)).build();
    }
  }

  /** Returns the view without loading the raw event, which may be long. */
  public static PaymentView of(Payment payment) {
    return view(payment, null);
  }

  public static PaymentView withEvent(Payment payment) {
    return view(payment, payment.rawEvent());
  }

  private static PaymentView view(Payment payment, String rawEvent) {
    return new PaymentView(
        payment.id(),
        payment.status(),
        payment.provider(),
        payment.reportedRef(),
        payment.hasGeneratedRef() ? payment.providerRef() : null,
        payment.amountMinor(),
        payment.currency(),
        payment.reason(),
        payment.namedOrderId(),
        payment.orderId(),
        payment.formerOrderId(),
        payment.channel(),
        payment.recordedAt(),
        payment.resolution().map(action -> resolutionOf(payment, action)).orElse(null),
        payment.splitFrom(),
        rawEvent);
  }

  private static Resolution resolutionOf(Payment payment, ResolutionAction action) {

    return new Resolution(
        action,
        payment.resolvedBy(),
        payment.resolvedAt(),
        payment.resolutionNote(),
        payment.settledAsId());
  }

  public static PaymentView read(ResultSet row) throws SQLException {
    return of(Payment.copyOf(row));
  }

  /** Returns a copy without the raw event and the ids of these orders, and with another note. */
  public PaymentView withholding(List<String> orderIds, String note) {
    return new PaymentView(
        id,
        status,
        provider,
        providerRef,
        bookedRef,
        amountMinor,
        currency,
        reason,
        claimedOrderId != null && orderIds.contains(claimedOrderId) ? null : claimedOrderId,
        orderId,
        formerOrderId,
        door,
        recordedAt,
        resolution == null
            ? null
            : new Resolution(
                resolution.action, resolution.by, resolution.at, note, resolution.settledAs),
        splitFrom,
        null);
  }

  /** Returns the reference that is unique among the provider's payments. */
  public String storedRef() {
    return bookedRef == null ? providerRef : bookedRef;
  }

  /** Returns the id of the order that the payment pays, has left, or else names. */
  public String order() {
    return orderId != null ? orderId : formerOrderId != null ? formerOrderId : claimedOrderId;
  }

  @Override
  public Instant at() {
    return recordedAt;
  }

  public ListCursor cursor() {
    return new ListCursor(recordedAt, id);
  }

  public JsonObject jsonWithEvent() {
    return JSON.createObjectBuilder(json()).add("rawEvent", NullableText.of(rawEvent)).build();
  }

  public JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("id", id)
            .add("status", status.name())
            .add("provider", provider)
            .add("providerRef", NullableText.of(providerRef))
            .add("bookedRef", NullableText.of(bookedRef))
            .add(
                "amountMinor", amountMinor == null ? JsonValue.NULL : JSON.createValue(amountMinor))
            .add("currency", NullableText.of(currency))
            .add("reason", NullableText.of(reason))
            .add("claimedOrderId", NullableText.of(claimedOrderId))
            .add("orderId", NullableText.of(orderId))
            .add("door", door.name())
            .add("recordedAt", recordedAt.toString())
            .add("resolution", resolution == null ? JsonValue.NULL : resolution.json());
    if (formerOrderId != null) {
      json.add("formerOrderId", formerOrderId);
    }
    return (splitFrom == null ? json : json.add("splitFrom", splitFrom)).build();
  }
}
