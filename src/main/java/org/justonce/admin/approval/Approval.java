package org.justonce.admin.approval;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.Objects;
import org.justonce.application.json.NullableText;
import org.justonce.application.paging.ListCursor;
import org.justonce.security.ApiClient;

/**
 * An operator's request that waits for a second person, or has waited.
 *
 * @param requester as {@link ApiClient#person}
 * @param decidedBy null while it waits, as the time
 * @param note why it was rejected or has failed; null for nothing
 */
public record Approval(
    String id,
    MoneyRequest request,
    Stake stake,
    String requestedBy,
    String requester,
    Instant requestedAt,
    Status status,
    String decidedBy,
    Instant decidedAt,
    String note) {
  /** How it stands. */
  public enum Status {
    WAITING,
    APPROVED,
    REJECTED,
    /** It was approved when it was no longer possible, or more was at stake. */
    FAILED
  }

  /** The money that it is about. Order and tenant are null for a payment that names no order. */
  public record Stake(String orderId, String tenant, long amountMinor, String currency) {}

  /** Whether the caller may be who has made the request. */
  public boolean isOwnTo(ApiClient caller) {
    return caller.isBootstrap()
        || caller.isSamePersonAs(requester)
        || caller.name().equalsIgnoreCase(requestedBy);
  }

  /** A refund that nothing names is the same only for the same person and reason. */
  boolean isRepeatedBy(MoneyRequest other, ApiClient caller) {
    return request.kind() == other.kind()
        && request.details().toString().equals(other.details().toString())
        && (other.isNamed()
            || (request.reason().equals(other.reason()) && caller.isSamePersonAs(requester)));
  }

  public ListCursor cursor() {
    return new ListCursor(requestedAt, id);
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("status", status.name())
        .add("kind", request.kind().name())
        .add("subjectId", request.subject())
        .add("orderId", NullableText.of(stake.orderId()))
        .add("tenant", NullableText.of(stake.tenant()))
        .add("amountMinor", stake.amountMinor())
        .add("currency", stake.currency())
        .add("details", request.details())
        .add("reason", request.reason())
        .add("requestedBy", requestedBy)
        .add("requestedAt", requestedAt.toString())
        .add("decidedBy", NullableText.of(decidedBy))
        .add("decidedAt", NullableText.of(Objects.toString(decidedAt, null)))
        .add("note", NullableText.of(note))
        .build();
  }
}
