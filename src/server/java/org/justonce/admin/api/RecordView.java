package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.node.json.NullableText;

/** A record as the admin API shows it. */
final class RecordView {

  private RecordView() {}

  static JsonObject json(StoredRecord record) {
    return builder(record).build();
  }

  /** With the SHA-256 of the answer's body; null without one. */
  static JsonObject json(StoredRecord record, String bodyHash) {
    return builder(record).add("bodySha256", NullableText.of(bodyHash)).build();
  }

  private static JsonObjectBuilder builder(StoredRecord record) {
    return JSON.createObjectBuilder()
        .add("id", record.id().encode())
        .add("tenant", record.id().tenant())
        .add("key", record.id().key())
        .add("state", record.state().name())
        .add("fingerprint", record.fingerprint())
        .add("owner", NullableText.of(record.owner()))
        .add("leaseUntil", NullableText.of(record.leaseUntil()))
        .add("status", number(record.status()))
        .add("bodyBytes", number(record.bodyBytes()))
        .add("createdAt", record.createdAt().toString())
        .add("completedAt", NullableText.of(record.completedAt()))
        .add("expiresAt", record.expiresAt().toString());
  }

  private static JsonValue number(Number number) {
    return number == null ? JsonValue.NULL : JSON.createValue(number.longValue());
  }
}
