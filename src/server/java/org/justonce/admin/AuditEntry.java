package org.justonce.admin;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.justonce.platform.Log;
import org.justonce.security.ApiClient;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditedMoney;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;
import org.justonce.text.NullableText;

/** One deed of an operator. */
@Entity
@Table(name = "audit_entry")
public class AuditEntry {

  private static final int MAX_TARGET = 512;

  @Id private String id;

  @Column(name = "done_at")
  private Instant doneAt;

  private String actor;

  /** Null when that is not known. */
  private String credential;

  /** An {@link AuditAction}, or one that a later release knows. */
  private String action;

  private String target;

  private String reason;

  /** Null unless it is about money, as the other fields of an {@link AuditedMoney}. */
  private String outcome;

  @Column(name = "amount_minor")
  private Long amountMinor;

  private String currency;

  @Column(name = "order_id")
  private String orderId;

  @Column(name = "order_reference")
  private String orderReference;

  /** For JPA. */
  protected AuditEntry() {}

  AuditEntry(String actor, ApiClient caller, AuditAction action, String target, String reason) {
    this.id = Identifiers.next();
    this.doneAt = StoredInstant.now();
    this.actor = actor;
    this.credential =
        caller == null
            ? null
            : storable(
                (caller.name().equals(actor) ? "" : "approved by " + caller.name() + ", ")
                    + caller.credential());
    this.action = action.name();
    this.target = target == null ? null : storable(target);
    this.reason = reason;
  }

  void isAbout(AuditedMoney money, String referenceOfOrder) {
    outcome = money.outcome().name();
    amountMinor = money.amountMinor();
    currency = money.currency();
    orderId = money.orderId();
    orderReference = referenceOfOrder;
  }

  /** Ids that callers send may name nothing that there is, and hold what no column takes. */
  private static String storable(String target) {
    return Log.line(target.length() <= MAX_TARGET ? target : target.substring(0, MAX_TARGET));
  }

  public String id() {
    return id;
  }

  public String action() {
    return action;
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("doneAt", doneAt.toString())
        .add("actor", actor)
        .add("credential", NullableText.of(credential))
        .add("action", action())
        .add("target", NullableText.of(target))
        .add("reason", NullableText.of(reason))
        .add("amountMinor", amountMinor == null ? JsonValue.NULL : JSON.createValue(amountMinor))
        .add("currency", NullableText.of(currency))
        .add("outcome", NullableText.of(outcome))
        .add("orderId", NullableText.of(orderId))
        .add("orderReference", NullableText.of(orderReference))
        .build();
  }
}
