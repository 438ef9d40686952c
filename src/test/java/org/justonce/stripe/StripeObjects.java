package org.justonce.stripe;

import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The JSON objects of a fake Stripe account, indexed by each string field and guarded by the lock
 * of its {@link StripeLedger}. Paths in the comments are pages of docs.stripe.com.
 */
final class StripeObjects {

  /** Cached, because the methods of {@link Json} search the class path on each call. */
  private static final JsonBuilderFactory JSON = Json.createBuilderFactory(Map.of());

  private record IndexKey(String kind, String field, String value) {}

  private final LongSupplier epochSeconds;
  private final Map<String, JsonObject> objects = new HashMap<>();
  private final Map<IndexKey, Map<Integer, JsonObject>> index = new HashMap<>();
  private final List<JsonObject> unsentEvents = new ArrayList<>();
  private String account = "";

  StripeObjects(LongSupplier epochSeconds) {
    this.epochSeconds = epochSeconds;
  }

  /** Ids are unique across accounts, and events name their connected account. /connect/webhooks */
  void setConnectedAccount(String accountId) {
    account = accountId;
  }

  JsonObject get(String id) {
    return objects.get(id);
  }

  List<JsonObject> all(String kind, String field, String value) {
    return List.copyOf(index.getOrDefault(new IndexKey(kind, field, value), Map.of()).values());
  }

  List<JsonObject> takeUnsentEvents() {
    List<JsonObject> taken = List.copyOf(unsentEvents);
    unsentEvents.clear();
    return taken;
  }

  String add(String prefix, String kind, Map<String, Object> fields) {
    String id = prefix + (account.isEmpty() ? "" : "_" + account) + "_" + (objects.size() + 1);
    put(
        id,
        JSON.createObjectBuilder(fields)
            .add("id", id)
            .add("object", kind)
            .add("created", epochSeconds.getAsLong())
            .add("livemode", false)
            .build());
    return id;
  }

  /** Updates an object, and emits events of these types with a snapshot of it. /webhooks */
  JsonObject update(String id, Map<String, Object> fields, String... events) {
    JsonObject changed =
        JSON.createObjectBuilder(get(id)).addAll(JSON.createObjectBuilder(fields)).build();
    put(id, changed);
    for (String type : events) {
      String event = add("evt", "event", Map.of("type", type, "data", Map.of("object", changed)));
      unsentEvents.add(account.isEmpty() ? get(event) : update(event, Map.of("account", account)));
    }
    return changed;
  }

  private void put(String id, JsonObject object) {
    Integer number = Integer.valueOf(id.substring(id.lastIndexOf('_') + 1));
    JsonObject before = objects.put(id, object);
    if (before != null) {
      indexKeys(before).forEach(key -> index.get(key).remove(number));
    }
    for (IndexKey key : indexKeys(object)) {
      index.computeIfAbsent(key, first -> new TreeMap<>()).put(number, object);
    }
  }

  private static List<IndexKey> indexKeys(JsonObject object) {
    return object.keySet().stream()
        .filter(field -> object.getString(field, null) != null)
        .map(field -> new IndexKey(object.getString("object"), field, object.getString(field)))
        .toList();
  }
}
