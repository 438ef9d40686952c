package org.justonce.refund;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.ProviderName;
import org.justonce.payment.ValueDate;
import org.justonce.text.NullableText;
import org.justonce.text.StoredText;

/**
 * An operator's word about a refund. Recording it sends no money. Each field but the outcome may be
 * null.
 *
 * @param provider who has sent the money, which need not be the payment's provider
 * @param refundRef that provider's id of the refund
 * @param amountMinor of a refund that was never requested here; null for all that is left of its
 *     payment
 * @param acceptsOverrefund whether more may have gone back than was left of the payment
 */
public record RefundRecord(
    Outcome outcome,
    @Size(min = 1, max = ProviderName.MAX_LENGTH) @ProviderName String provider,
    @Size(min = 1, max = 255) @StoredText String refundRef,
    @Min(1) Long amountMinor,
    LocalDate valueDate,
    boolean acceptsOverrefund) {

  /** The name of the field that has the {@link Outcome}. */
  public static final String OUTCOME = "outcome";

  private static final String AMOUNT = "amountMinor";
  private static final String OVERREFUND = "acceptOverrefund";

  /** What the operator says of the refund. */
  public enum Outcome {
    DONE,
    FAILED,
    /** An earlier record of it was wrong. */
    TAKEN_BACK;

    public String wireName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public RefundRecord {
    refundRef = Nfc.normalize(refundRef);
  }

  /** A record that says no more than the outcome and the provider's id. */
  public RefundRecord(Outcome outcome, String refundRef) {
    this(outcome, null, refundRef, null, null, false);
  }

  /** Reads the result of a requested refund. The document collects invalid fields. */
  public static RefundRecord read(RequestDocument document, Outcome outcome) {
    RefundRecord record =
        outcome == Outcome.DONE
            ? readDone(document, null)
            : new RefundRecord(outcome, document.optionalText("refundRef"));
    document.check(record);
    return record;
  }

  /** Reads a refund of a payment; null if the request has none of its fields. */
  public static RefundRecord readOfPayment(RequestDocument document) {
    RefundRecord record =
        readDone(document, document.isAbsent(AMOUNT) ? null : document.int64(AMOUNT));
    document.check(record);
    if (record.amountMinor != null && record.refundRef == null) {
      document.note(
          "refundRef", "required", "is required with an amount, so that a repeat is recognised");
    }
    return record.equals(new RefundRecord(Outcome.DONE, null)) ? null : record;
  }

  private static RefundRecord readDone(RequestDocument document, Long amountMinor) {
    return new RefundRecord(
        Outcome.DONE,
        document.optionalText("provider"),
        document.optionalText("refundRef"),
        amountMinor,
        ValueDate.read(document),
        document.optionalTruth(OVERREFUND));
  }

  /** Returns a copy that names this provider, unless it names one already. */
  public RefundRecord orSentBy(String usualProvider) {
    String sender = Objects.requireNonNullElse(provider, usualProvider);
    return new RefundRecord(outcome, sender, refundRef, amountMinor, valueDate, acceptsOverrefund);
  }

  /** The fields as the API names them. Only {@code refundRef} is present even if it is null. */
  public JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder().add("refundRef", NullableText.of(refundRef));
    Optional.ofNullable(provider).ifPresent(name -> json.add("provider", name));
    Optional.ofNullable(amountMinor).ifPresent(minor -> json.add(AMOUNT, minor));
    Optional.ofNullable(valueDate).ifPresent(day -> json.add(ValueDate.FIELD, day.toString()));
    if (acceptsOverrefund) {
      json.add(OVERREFUND, true);
    }
    return (outcome == Outcome.TAKEN_BACK ? json.add(OUTCOME, outcome.wireName()) : json).build();
  }
}
