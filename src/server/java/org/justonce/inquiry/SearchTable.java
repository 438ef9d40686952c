package org.justonce.inquiry;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A table that the global search covers. All fields but the kind are SQL.
 *
 * @param columns the select list for the fields of a {@link SearchHit}, from {@code id} on
 * @param recencyColumn an indexed column that orders the rows by age
 * @param exactConditions the conditions of an exact match; each has one parameter, and uses an
 *     index unless the table is small
 */
record SearchTable(
    SearchHit.Kind kind,
    String table,
    String columns,
    String recencyColumn,
    List<String> exactConditions,
    List<String> substringColumns) {

  /** The condition for a table whose key is a UUID that Justonce generates. */
  static final String BY_ID = "id = ?";

  private static final String SQL_NULL = "CAST(NULL AS VARCHAR(1))";

  /** Refunds and disputes that have no single order. A hit has the id of the refund or dispute. */
  static final SearchTable DIVIDED_REVERSALS =
      new SearchTable(
          SearchHit.Kind.PAYMENT,
          "money_back",
          "CASE WHEN unassigned_minor IS NOT NULL THEN id END, provider, back_ref, state, told_at",
          "told_at",
          List.of(),
          List.of("back_ref"));

  /** The most frequently searched tables come first. */
  static final List<SearchTable> ALL =
      List.of(
          new SearchTable(
              SearchHit.Kind.ORDER,
              "customer_order",
              "id, tenant, reference, status, created_at",
              "created_at",
              List.of(
                  BY_ID, "id IN (SELECT r.order_id FROM order_reference r WHERE r.reference = ?)"),
              List.of("id", "reference")),
          new SearchTable(
              SearchHit.Kind.PAYMENT,
              "payment",
              "id, provider, provider_ref, status, recorded_at",
              "recorded_at",
              List.of(
                  BY_ID, "provider_ref = ?", "claimed_order_id = ? AND reason = 'order-not-found'"),
              List.of("id", "provider_ref")),
          new SearchTable(
              SearchHit.Kind.ORDER,
              "payment_attempt",
              "order_id, provider, provider_payment_id, " + SQL_NULL + ", begun_at",
              "order_id",
              List.of(),
              List.of("provider_payment_id")),
          new SearchTable(
              SearchHit.Kind.REFUND,
              "refund",
              "id, provider, back_ref, status, asked_at",
              "asked_at",
              List.of(BY_ID),
              List.of("id", "reference", "back_ref")),
          new SearchTable(
              SearchHit.Kind.ORDER,
              "money_back",
              "order_id, provider, back_ref, " + SQL_NULL + ", told_at",
              "told_at",
              List.of(),
              List.of("back_ref")),
          DIVIDED_REVERSALS,
          new SearchTable(
              SearchHit.Kind.IDEMPOTENCY_KEY,
              "idempotency_record",
              "idempotency_key, tenant, first_request, " + SQL_NULL + ", created_at",
              "expires_at",
              List.of("idempotency_key = ? AND tenant IN (SELECT k.tenant FROM api_key k)"),
              List.of("idempotency_key")),
          new SearchTable(
              SearchHit.Kind.MESSAGE,
              "inbox",
              "message_id, consumer, " + SQL_NULL + ", " + SQL_NULL + ", received_at",
              "received_at",
              List.of("message_id = ?"),
              List.of("message_id")),
          new SearchTable(
              SearchHit.Kind.FAILED_MESSAGE,
              "message_failure",
              "message_id, consumer, reason, " + SQL_NULL + ", failed_at",
              "failed_at",
              List.of("message_id = ?"),
              List.of("message_id")),
          new SearchTable(
              SearchHit.Kind.CLOSED_MESSAGE,
              "closed_message",
              "message_id, consumer, reason, " + SQL_NULL + ", closed_at",
              "closed_at",
              List.of("message_id = ?"),
              List.of("message_id")),
          new SearchTable(
              SearchHit.Kind.EVENT,
              "outbox",
              "id, " + SQL_NULL + ", type, " + SQL_NULL + ", created_at",
              "created_at",
              List.of(BY_ID),
              List.of("id")),
          new SearchTable(
              SearchHit.Kind.PROVIDER_EVENT,
              "provider_event",
              "id, provider, delivery_id, " + SQL_NULL + ", received_at",
              "received_at",
              List.of(BY_ID, "delivery_id = ?"),
              List.of("id", "delivery_id")),
          new SearchTable(
              SearchHit.Kind.PRODUCT,
              "product",
              "sku, " + SQL_NULL + ", name, " + SQL_NULL + ", CAST(NULL AS TIMESTAMP)",
              "sku",
              List.of("sku = ?"),
              List.of("sku", "name")),
          new SearchTable(
              SearchHit.Kind.API_KEY,
              "api_key",
              "id, tenant, client, " + SQL_NULL + ", created_at",
              "created_at",
              List.of(BY_ID, "client = ?"),
              List.of("id", "client")),
          new SearchTable(
              SearchHit.Kind.WEBHOOK_ENDPOINT,
              "webhook_endpoint",
              "id, tenant, url, state, created_at",
              "id",
              List.of(BY_ID),
              List.of("id", "url")));

  /** Returns only the columns that a search needs, so that no large column is sorted. */
  String columnNames() {
    return Pattern.compile("[a-z_]+")
        .matcher(columns + " " + String.join(" ", substringColumns))
        .results()
        .map(MatchResult::group)
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
