package org.justonce.inquiry;

import java.time.Instant;
import java.util.List;

/**
 * Something that a search has found.
 *
 * @param id what it is known by among its kind
 * @param owner its tenant, provider or consumer; null for none
 * @param name what people know it by beside its id; null for nothing
 * @param state null for none
 * @param at when it came about; null if that is not kept
 */
public record Hit(Kind kind, String id, String owner, String name, String state, Instant at) {

  /** What can be found. */
  public enum Kind {
    ORDER,
    PAYMENT,
    REFUND,
    IDEMPOTENCY_KEY,
    MESSAGE,
    FAILED_MESSAGE,
    CLOSED_MESSAGE,
    EVENT,
    PROVIDER_EVENT,
    PRODUCT,
    API_KEY,
    WEBHOOK_ENDPOINT
  }

  /** Equal for hits that lead to the same thing. */
  List<Object> identity() {
    return List.of(kind, id, kind == Kind.ORDER ? "" : String.valueOf(owner));
  }
}
