package org.justonce.order.erasure;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.dialect.SqlQuery;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;
import org.justonce.text.StrictJson;

/**
 * Removes personal data from the stored copies of providers' events about an order. A provider may
 * put such data in any field, so only the fields about the money are kept.
 *
 * <p>Transaction: the caller's, which has locked the order.
 */
public record ProviderEventErasure(Database database) {

  /** The nested objects that contain the kept fields, in Justonce's event format and Stripe's. */
  private static final Set<String> CONTAINERS = Set.of("data", "event", "object", "metadata");

  private static final Pattern KEPT_FIELDS =
      Pattern.compile(
          "type|id|object|timestamp|created|status|currency|amount(Minor|_total|_received|_refunded)?|captureBefore"
              + "|provider|(provider|refund|dispute)Ref|(order|payment|refund)Id|payment_intent|charge");

  private static final List<String> PROVIDER_ID_FIELDS =
      List.of(
          "providerRef", "paymentId", "refundRef", "disputeRef", "id", "payment_intent", "charge");

  private static final List<String> ORDER_ID_FIELDS =
      List.of("orderId", "orderReference", "reference", "client_reference_id");

  /** The queue sources, whose events name their provider in the body. */
  private static final Set<String> QUEUE_SOURCES = Set.of("queue", "payment-results");

  /** A match on the reference of order o counts only if no other tenant uses that reference. */
  private static final String REFERENCE_IS_UNIQUE =
      "NOT EXISTS (SELECT 1 FROM order_reference r WHERE r.reference = o.reference AND r.tenant <> o.tenant)";

  private static final String PAYMENT_IDS_SQL =
      """
      SELECT p.id FROM payment p WHERE p.order_id = ?
      UNION SELECT p.id FROM payment p WHERE p.claimed_order_id = ?
      UNION SELECT e.id FROM payment p, payment e WHERE p.order_id = ? AND e.settled_as = p.id
      UNION SELECT p.split_id FROM payment p WHERE p.claimed_order_id = ? AND p.split_id IS NOT NULL
      UNION SELECT p.receipt_id FROM payment p WHERE p.order_id = ? AND p.receipt_id IS NOT NULL
      UNION SELECT p.receipt_id FROM payment p WHERE p.claimed_order_id = ? AND p.receipt_id IS NOT NULL
      UNION SELECT e.id FROM payment p, payment e
        WHERE p.order_id = ? AND e.receipt_id = COALESCE(p.receipt_id, p.id) AND e.status = 'DISMISSED'
      UNION SELECT p.id FROM customer_order o, payment p
        WHERE o.id = ? AND p.claimed_order_id = o.reference AND p.order_id IS NULL AND\s"""
          + REFERENCE_IS_UNIQUE;

  private static final String REFERENCES_SQL =
      """
      SELECT provider, provider_payment_id FROM payment_attempt WHERE order_id = ?
      UNION SELECT provider, provider_payment_id FROM payment_request WHERE order_id = ?
      UNION SELECT provider, provider_ref FROM payment_authorization WHERE order_id = ?
      UNION SELECT provider, back_ref FROM money_back WHERE order_id = ?
      UNION SELECT b.provider, b.back_ref FROM reversal_share s, money_back b WHERE s.order_id = ? AND b.id = s.reversal_id
      UNION SELECT CAST(NULL AS VARCHAR(32)), o.reference FROM customer_order o WHERE o.id = ? AND\s"""
          + REFERENCE_IS_UNIQUE;

  /** A provider's id of a payment, checkout or reversal; with a null provider, an order number. */
  private record Reference(String provider, String text) {}

  private record StoredPayment(
      Reference reference, String event, boolean isUnresolvedAndUnreadable) {}

  /** A stored event. Its source is a provider or a message consumer. */
  private record StoredEvent(String id, String source, String body) {}

  /**
   * Redacts the events of an order. The event of an unresolved, unreadable payment is left intact,
   * because it is the only record of that money.
   */
  public void erase(String orderId) {
    List<Reference> references =
        new ArrayList<>(
            read(
                REFERENCES_SQL,
                row -> new Reference(row.getString(1), row.getString(2)),
                Collections.nCopies(6, orderId)));
    for (String id :
        read(PAYMENT_IDS_SQL, row -> row.getString(1), Collections.nCopies(8, orderId))) {
      StoredPayment payment = payment(id);
      references.add(payment.reference());
      if (payment.event() != null && !payment.isUnresolvedAndUnreadable()) {
        PaymentStore.replaceEvent(database, id, redacted(payment.event()));
      }
    }
    references.removeIf(reference -> reference.text() == null);
    eraseIn("provider_event", "provider", orderId, references);
    eraseIn("closed_message", "consumer", orderId, references);
  }

  private StoredPayment payment(String id) {
    return read(
            "SELECT provider, provider_ref, raw_event, status FROM payment WHERE id = ?",
            row -> {
              Reference reference = new Reference(row.getString(1), row.getString(2));
              return new StoredPayment(
                  reference,
                  row.getString(3),
                  reference.text() == null && row.getString(4).equals("UNAPPLIED"));
            },
            List.of(id))
        .get(0);
  }

  private void eraseIn(String table, String source, String orderId, List<Reference> references) {
    String sql =
        "SELECT id, %s, body FROM %s WHERE LOWER(body) LIKE ?%s"
            .formatted(source, table, " OR body LIKE ? ESCAPE '!'".repeat(references.size()));
    List<String> patterns =
        Stream.concat(
                Stream.of(orderId),
                references.stream().map(ref -> JSON.createValue(ref.text()).toString()))
            .map(text -> "%" + text.replaceAll("[!%_]", "!$0") + "%")
            .toList();
    for (StoredEvent stored :
        read(
            sql,
            row -> new StoredEvent(row.getString(1), row.getString(2), row.getString(3)),
            patterns)) {
      if (belongsToOrder(stored, orderId, references)) {
        database.execute(
            "UPDATE " + table + " SET body = ? WHERE id = ?", redacted(stored.body()), stored.id());
      }
    }
  }

  /** A reference can be any string, so it is matched only against the event's id fields. */
  private boolean belongsToOrder(StoredEvent stored, String orderId, List<Reference> references) {
    if (stored.body().toLowerCase(Locale.ROOT).contains(orderId)) {
      return true;
    }
    JsonObject event = parseOrEmpty(stored.body());
    JsonObject data = child(event.containsKey("event") ? child(event, "event") : event, "data");
    JsonObject payload = data.containsKey("object") ? child(data, "object") : data;
    String provider =
        QUEUE_SOURCES.contains(stored.source())
            ? payload.getString("provider", "")
            : stored.source().replaceFirst("^webhook:", "");
    String namedOrderId =
        Identifiers.inSmallLetters(
            payload.getString("orderId", child(payload, "metadata").getString("orderId", "")));
    Stream<Reference> found =
        Stream.concat(
            PROVIDER_ID_FIELDS.stream()
                .map(field -> new Reference(provider, payload.getString(field, null))),
            ORDER_ID_FIELDS.stream()
                .map(field -> new Reference(null, payload.getString(field, null))));
    return found.anyMatch(references::contains)
        && read(
                "SELECT id FROM customer_order WHERE id = ?",
                row -> true,
                List.of(Identifiers.isWellFormed(namedOrderId) ? namedOrderId : ""))
            .isEmpty();
  }

  private static JsonObject child(JsonObject object, String field) {
    return object.get(field) instanceof JsonObject inner ? inner : JsonValue.EMPTY_JSON_OBJECT;
  }

  private <T> List<T> read(String sql, SqlQuery.RowReader<T> reader, List<String> values) {
    return database.readWithoutWaiting(sql, reader, values.toArray());
  }

  /** Keeps only the allowed fields, and nothing of a body that is not a JSON object. */
  private static String redacted(String body) {
    return keptFields(parseOrEmpty(body)).add("erased", true).build().toString();
  }

  private static JsonObject parseOrEmpty(String body) {
    try {
      return StrictJson.object(body);
    } catch (StrictJson.Malformed e) {
      return JsonValue.EMPTY_JSON_OBJECT;
    }
  }

  private static JsonObjectBuilder keptFields(JsonObject object) {
    JsonObjectBuilder kept = JSON.createObjectBuilder();
    object.forEach(
        (name, value) -> {
          if (value instanceof JsonObject inner && CONTAINERS.contains(name)) {
            kept.add(name, keptFields(inner));
          } else if (!(value instanceof JsonStructure) && KEPT_FIELDS.matcher(name).matches()) {
            kept.add(name, value);
          }
        });
    return kept;
  }
}
