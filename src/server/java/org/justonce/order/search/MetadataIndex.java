package org.justonce.order.search;

import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.container.NodeSingleton;
import org.justonce.node.Configured;
import org.justonce.node.paging.SortedQuery;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.SqlChange;
import org.justonce.setting.Setting;

/**
 * The index from a customer to the customer's orders. An order's customer is what its searchable
 * metadata says, and the index holds only hashes of those values and of their words.
 *
 * <p>A search consists of several queries, each of which reads one range of the index in the order
 * of a list. The caller runs them in the given order, and merges their pages.
 */
@NodeSingleton
public class MetadataIndex {

  /** Starts the caller's query of orders. */
  public interface Selection {
    SortedQuery from(String tables, String timeColumn);
  }

  private static final String HAS_ENTRY =
      """
      EXISTS (SELECT 1 FROM order_metadata_index e
        WHERE e.order_id = i.order_id AND e.metadata_key = ? AND e.value_hash = ?)""";

  private final List<String> searchableKeys;

  /** The setting is a comma-separated list of the searchable keys, or {@code none}. */
  @Inject
  public MetadataIndex(@Configured(Setting.ORDER_SEARCHABLE_METADATA) String setting) {
    searchableKeys =
        setting.equals("none")
            ? List.of()
            : Stream.of(setting.split(",")).map(String::strip).distinct().toList();
  }

  public List<String> searchableKeys() {
    return searchableKeys;
  }

  /** The first searchable key under which an order's metadata has a value. */
  public Optional<String> firstKeyIn(Map<String, String> metadata) {
    return searchableKeys.stream()
        .filter(key -> !metadata.getOrDefault(key, "").isBlank())
        .findFirst();
  }

  /** The statement that indexes a new order; empty if it has no searchable key. */
  public Optional<SqlChange> insert(String orderId, Instant placedAt, JsonObject metadata) {
    List<IndexEntry> entries = entriesOf(metadata);
    return entries.isEmpty() ? Optional.empty() : Optional.of(insert(orderId, placedAt, entries));
  }

  static SqlChange insert(String orderId, Instant placedAt, List<IndexEntry> entries) {
    List<Object> values = new ArrayList<>();
    for (IndexEntry entry : entries) {
      Collections.addAll(values, orderId, entry.key(), entry.hash(), Timestamp.from(placedAt));
    }
    return new SqlChange(
        "INSERT INTO order_metadata_index (order_id, metadata_key, value_hash, placed_at) VALUES "
            + String.join(", ", Collections.nCopies(entries.size(), "(?, ?, ?, ?)")),
        values);
  }

  List<IndexEntry> entriesOf(JsonObject metadata) {
    List<IndexEntry> entries = new ArrayList<>();
    for (String key : searchableKeys) {
      String value = metadata.getString(key, "");
      if (!value.isBlank()) {
        entries.add(IndexEntry.ofValue(key, value));
        IndexEntry.words(value).forEach(word -> entries.add(IndexEntry.ofWord(key, word)));
      }
    }
    return entries;
  }

  /** The statement that removes an order, also under keys that are no longer searchable. */
  public static SqlChange deleteStatement(String orderId) {
    return SqlChange.of("DELETE FROM order_metadata_index WHERE order_id = ?", orderId);
  }

  /**
   * The queries for the orders that have all these whole values, of which there is at least one.
   *
   * @throws ProblemException 422 {@code validation-failed} if a key is not searchable
   */
  public List<SortedQuery> withValues(Map<String, String> values, Selection orders) {
    String advice = "is not searchable. The setting justonce.order.searchable-metadata has ";
    List<FieldError> errors =
        values.keySet().stream()
            .filter(key -> !searchableKeys.contains(key))
            .map(
                key -> new FieldError("metadata." + key, "not-searchable", advice + searchableKeys))
            .toList();
    if (!errors.isEmpty()) {
      throw new ProblemException(Problem.validation(errors));
    }
    List<IndexEntry> entries =
        searchableKeys.stream()
            .filter(values::containsKey)
            .map(key -> IndexEntry.ofValue(key, values.get(key)))
            .toList();
    // An entry of an older release has no time yet. It comes first, since it may get one meanwhile.
    return List.of(
        withEntries(entries, orders, "created_at").and("placed_at IS NULL"),
        withEntries(entries, orders, "placed_at").and("placed_at IS NOT NULL"));
  }

  /** The queries for the orders with a value that is this text, or that has all its words. */
  public List<SortedQuery> withText(String text, Selection orders) {
    // The longest word is likely the rarest, and the first entry chooses the range that is read.
    List<String> words =
        IndexEntry.words(text).stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    List<SortedQuery> queries = new ArrayList<>();
    for (String key : searchableKeys) {
      queries.addAll(withValues(Map.of(key, text), orders));
      List<IndexEntry> entries = words.stream().map(word -> IndexEntry.ofWord(key, word)).toList();
      if (!entries.isEmpty()) {
        queries.add(withEntries(entries, orders, "placed_at"));
      }
    }
    return queries;
  }

  private static SortedQuery withEntries(
      List<IndexEntry> entries, Selection orders, String timeColumn) {
    // Metadata that release 1.0.0 has erased still has its entries in this index.
    SortedQuery query =
        orders
            .from("order_metadata_index i JOIN customer_order ON id = i.order_id", timeColumn)
            .and("i.value_hash = ?", entries.get(0).hash())
            .and("i.metadata_key = ?", entries.get(0).key())
            .and("metadata NOT LIKE '{}'");
    for (IndexEntry entry : entries.subList(1, entries.size())) {
      query.query().andAll(HAS_ENTRY, List.of(entry.key(), entry.hash()));
    }
    return query;
  }
}
