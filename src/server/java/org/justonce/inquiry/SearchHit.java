package org.justonce.inquiry;

import java.time.Instant;
import java.util.List;

/**
 * A search result. The fields after {@code id} are null where the item has no such value.
 *
 * @param owner the item's tenant, provider or message consumer
 * @param name a readable label, such as an order's reference
 * @param at when the item was created
 */
public record SearchHit(Kind kind, String id, String owner, String name, String state, Instant at) {

  public enum Kind {
    ORDER,
    PAYMENT,
    REFUND,
    IDEMPOTENCY_KEY,
    MESSAGE,
    FAILED_MESSAGE,
    /** A failed message that an operator has discarded or acknowledged. */
    CLOSED_MESSAGE,
    EVENT,
    PROVIDER_EVENT,
    PRODUCT,
    API_KEY,
    WEBHOOK_ENDPOINT
  }

  List<Object> deduplicationKey() {
    return List.of(kind, id, kind == Kind.ORDER ? "" : String.valueOf(owner));
  }
}
