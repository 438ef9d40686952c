package org.justonce.recovery;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.justonce.text.NullableText;

/**
 * A restore of the database, or a failover that may have lost commits.
 *
 * @param completeUntil commits before this time have survived
 * @param noticedAt when the recovery was detected; later commits are not affected
 * @param holdUntil unpaid orders from before {@code noticedAt} do not expire until this time, or
 *     until an operator checks the recovery
 * @param checkedAt when an operator checked the recovery; null until then, like {@code checkedBy}
 */
public record Recovery(
    String id,
    Cause cause,
    Instant completeUntil,
    Instant noticedAt,
    Instant holdUntil,
    Instant checkedAt,
    String checkedBy) {

  /** Makes the next node that starts record a restore that it could not detect. */
  public static final String RESTORE_SQL = "UPDATE heartbeat SET copy_id = 'restored'";

  /** A node cannot tell a staging copy from a restore of production. */
  public static final String IF_A_COPY =
      "A copy for staging must run with justonce.outbound.enabled=false, or it calls production's"
          + " webhook endpoints and payment providers.";

  /** The operator's tasks after each recovery, the most urgent first. Its text is released. */
  public static final List<String> CHECKLIST =
      List.of(
          "Payments by API or JMS: have their senders repeat those of this period, or compare the"
              + " unpaid orders with the provider's statement and mark them as paid.",
          "Payments, refunds and disputes at providers: Stripe's are booked again by themselves."
              + " Have other providers resend the webhooks of this period.",
          "Orders placed in this period may be gone, and may have been shipped. One that is placed"
              + " again is a new order with new events, so check its reference first. Providers'"
              + " payments for the lost ones become unapplied.",
          "Refunds: have clients repeat their requests with the same reference or key, so that no"
              + " provider pays twice. When you end a refund by hand again, give the same reference"
              + " of the provider as before.",
          "Repeat the other changes of this period: API keys that were revoked or created,"
              + " cancellations, erasures, stock movements, products and webhook endpoints.");

  /** The exceptions and additions to the checklist. */
  public static final List<String> NOTES =
      List.of(
          "A lost order that has a reference, and was placed by release 1.2.0 or later, is no new"
              + " order when it is placed again: it gets its old id, events and payments.",
          "Repeat the corrections and splits of this period too, once their payments are booked.",
          "At a provider without lookups, wait for the end of any capture or refund that is"
              + " pending there. Captures and refunds of its older payments may wait until this"
              + " recovery is checked.",
          IF_A_COPY);

  public enum Cause {
    /** The database was restored from a backup. */
    RESTORE,
    /** A standby that may have been behind has taken over. */
    FAILOVER
  }

  public boolean isUnchecked() {
    return checkedAt == null;
  }

  /** The representation in the admin API. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("cause", cause.name())
        .add("completeUntil", completeUntil.toString())
        .add("noticedAt", noticedAt.toString())
        .add("holdUntil", holdUntil.toString())
        .add("checkedAt", NullableText.of(checkedAt))
        .add("checkedBy", NullableText.of(checkedBy))
        .add("checklist", JSON.createArrayBuilder(CHECKLIST))
        .add("notes", JSON.createArrayBuilder(NOTES))
        .build();
  }
}
