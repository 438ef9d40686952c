package org.justonce.order.search;

import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.Configured;
import org.justonce.platform.ListQuery;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.Sha256;
import org.justonce.platform.SqlChange;
import org.justonce.setting.Setting;

/**
 * The index from a metadata value, such as an e-mail address, to its orders. It holds the hashes of
 * the values under the searchable keys; case and spaces are ignored. Transaction: the caller's.
 */
@NodeSingleton
public class MetadataIndex {

  static final String INSERT =
      "INSERT INTO order_metadata_index (order_id, metadata_key, value_hash) VALUES (?, ?, ?)";

  /**
   * The first parameter is a value's hash. The order's row is checked too, because a node of
   * release 1.0.0 erases the metadata without updating this index.
   */
  private static final String HAS_VALUE =
      """
      id IN (SELECT i.order_id FROM order_metadata_index i WHERE i.value_hash = ? AND i.metadata_key IN (%s))
      AND metadata NOT LIKE '{}'""";

  private static final int HASH_DIGITS = 32;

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

  /** The statements that index a new order; none if it has no searchable key. */
  public List<SqlChange> inserts(String orderId, JsonObject metadata) {
    return searchableKeys.stream()
        .flatMap(
            key ->
                value(metadata, key)
                    .map(text -> SqlChange.of(INSERT, orderId, key, hash(text)))
                    .stream())
        .toList();
  }

  /** The statement that removes an order, also under keys that are no longer searchable. */
  public static SqlChange deleteStatement(String orderId) {
    return SqlChange.of("DELETE FROM order_metadata_index WHERE order_id = ?", orderId);
  }

  /** Narrows a query of {@code customer_order} to the orders with this value. */
  public void addValueFilter(ListQuery orders, String value) {
    if (searchableKeys.isEmpty()) {
      orders.and("1 = 0");
    } else {
      orders.andAll(
          HAS_VALUE.formatted(String.join(", ", Collections.nCopies(searchableKeys.size(), "?"))),
          Stream.concat(Stream.of(hash(value)), searchableKeys.stream()).toList());
    }
  }

  static Optional<String> value(JsonObject metadata, String key) {
    return Optional.of(metadata.getString(key, "")).filter(text -> !text.isBlank());
  }

  static String hash(String value) {
    String normalized = Normalizer.normalize(value, Normalizer.Form.NFKC).replaceAll("\\s", "");
    return Sha256.hex(normalized.toLowerCase(Locale.ROOT)).substring(0, HASH_DIGITS);
  }
}
