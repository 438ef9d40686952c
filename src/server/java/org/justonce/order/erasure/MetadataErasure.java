package org.justonce.order.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.json.Nfc;
import org.justonce.order.Order;
import org.justonce.order.OrderStore;
import org.justonce.order.search.MetadataIndex;
import org.justonce.platform.Database;
import org.justonce.text.StrictJson;

/**
 * Erases the metadata of an order wherever it is stored, and the personal data in its provider
 * events. Stored responses are redacted, not deleted, so that retries are still deduplicated.
 */
@ApplicationScoped
public class MetadataErasure {
  /**
   * Matches the indexes of migration V45, which index responses with metadata by their order id. A
   * response in an unknown format is indexed under the empty id, and is read by every erasure.
   */
  private static final String HAS_ORDER_METADATA =
      """
      position('"metadata":{"' IN body) > 0 AND
      CASE WHEN body LIKE '{"id":"%' OR body LIKE '{"alreadyPaid":%' THEN substr(body, position('"id":"' IN body) + 6, 36) ELSE '' END IN (?, '')""";

  private OrderStore orders;
  private Database database;

  /** For the container. */
  public MetadataErasure() {}

  @Inject
  public MetadataErasure(OrderStore orders, Database database) {
    this.orders = orders;
    this.database = database;
  }

  /**
   * Erases the order's personal data. On Derby this scans all stored responses and replies.
   * Transaction: required.
   *
   * @return whether there is such an order
   */
  @Transactional
  public boolean erase(String orderId) {
    database.connect();
    Optional<Order> found = orders.lock(orderId);
    found.ifPresent(
        order -> {
          order.eraseMetadata();
          orders.flush();
          database.executeTogether(List.of(MetadataIndex.deleteStatement(order.id())));
          new ProviderEventErasure(database).erase(order.id());
          eraseInResponses(order.id());
          eraseInReplies(order.id());
          if (order.reference() != null) {
            eraseInDiscardedMessages(order);
          }
        });
    return found.isPresent();
  }

  private void eraseInResponses(String orderId) {
    rewrite(
        "SELECT body, tenant, idempotency_key FROM idempotency_record WHERE "
            + (database.hasExpressionIndexes() ? HAS_ORDER_METADATA : database.mayContain("body")),
        orderId.getBytes(UTF_8),
        row -> {
          Optional<String> body =
              withoutMetadata(
                  new String(row.getBytes(1), UTF_8), object -> hasField(object, "id", orderId));
          return body.isEmpty()
              ? null
              : new Object[] {body.get().getBytes(UTF_8), row.getString(2), row.getString(3)};
        },
        "UPDATE idempotency_record SET body = ? WHERE tenant = ? AND idempotency_key = ?");
  }

  private void eraseInReplies(String orderId) {
    boolean isIndexed = database.hasExpressionIndexes();
    eraseInTable(
        "reply",
        isIndexed ? HAS_ORDER_METADATA : "body LIKE ?",
        isIndexed ? orderId : "%" + orderId + "%",
        object -> hasField(object, "id", orderId));
  }

  private void eraseInDiscardedMessages(Order order) {
    eraseInTable(
        "closed_message",
        "body LIKE ?",
        "%metadata%",
        object ->
            hasField(object, "tenant", order.tenant())
                && hasField(object, "reference", order.reference()));
  }

  private void eraseInTable(
      String table, String condition, String searchValue, Predicate<JsonObject> isTheOrder) {
    rewrite(
        "SELECT body, id FROM " + table + " WHERE " + condition,
        searchValue,
        row -> {
          Optional<String> body = withoutMetadata(row.getString(1), isTheOrder);
          return body.isEmpty() ? null : new Object[] {body.get(), row.getString(2)};
        },
        "UPDATE " + table + " SET body = ? WHERE id = ?");
  }

  /** Updates the selected rows. The reader gives each update's parameters, or null to skip. */
  private void rewrite(
      String select, Object searchValue, SqlQuery.RowReader<Object[]> reader, String update) {
    database.executeBatch(
        update,
        database.readWithoutWaiting(select, reader, searchValue).stream()
            .filter(Objects::nonNull)
            .toList());
  }

  private static boolean hasField(JsonObject object, String field, String text) {
    return text.equals(Nfc.normalize(object.getString(field, null)));
  }

  /** Returns the JSON without the order's metadata; empty if there is nothing to erase. */
  private static Optional<String> withoutMetadata(String text, Predicate<JsonObject> isTheOrder) {
    try {
      JsonObject stored = StrictJson.object(text);
      return Optional.of(withoutMetadata(stored, isTheOrder))
          .filter(erased -> !erased.equals(stored))
          .map(JsonObject::toString);
    } catch (StrictJson.Malformed e) {
      return Optional.empty();
    }
  }

  private static JsonObject withoutMetadata(JsonObject object, Predicate<JsonObject> isTheOrder) {
    JsonObjectBuilder copy = JSON.createObjectBuilder(object);
    object.forEach(
        (name, value) -> {
          if (value instanceof JsonObject inner) {
            copy.add(
                name,
                name.equals("metadata") && isTheOrder.test(object)
                    ? JsonValue.EMPTY_JSON_OBJECT
                    : withoutMetadata(inner, isTheOrder));
          }
        });
    return copy.build();
  }
}
