package org.justonce.provider;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.business.BusinessTime;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.TimestampField;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ProviderName;
import org.justonce.payment.hold.AuthorizationFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.platform.FieldError;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;
import org.justonce.text.StoredText;
import org.justonce.text.StrictJson;

/** Reads the events of payment providers; members that it does not know are ignored. */
public final class PaymentEventReader {

  /** The type under which a protocol hands on an event that is not about our money. */
  public static final String OF_OTHER_ACCOUNT = "other-account";

  /** The field of an event's data that holds the mark of the installation. */
  public static final String INSTALLATION = "justonceInstallation";

  public static final String AUTHORIZED = "payment.authorized";
  public static final String AUTHORIZATION_ENDED = "payment.authorization-ended";

  /** The type under which a protocol hands on the end of a hold that names no order. */
  public static final String HOLD_WITHOUT_ORDER_ENDED = "hold-without-order-ended";

  /** The field that says when a capture was made, or a refund that may only release its rest. */
  public static final String MADE_AT = "justonceMadeAt";

  private static final String PROCESSING = "payment.processing";
  private static final Pattern CODE = Pattern.compile("[!-~](?:[ -~]{0,62}[!-~])?");
  private static final String DATA = "data";
  private static final Set<String> ENDS =
      Set.of("payment.failed", "payment.expired", "payment.cancelled");
  private static final String AMOUNT = "amountMinor";

  /** In a text a point can stand between thousands. */
  private static final Pattern DIGITS = Pattern.compile("(-?[0-9]{1,18})");

  private static final Pattern WHOLE_NUMBER = Pattern.compile("(-?[0-9]{1,18})(?:\\.0+)?");
  private static final int MAX_ID_LENGTH = 255;

  private PaymentEventReader() {}

  /** The event cannot be understood; the message says why. */
  public static final class Unreadable extends UnusableMessageException {
    private static final long serialVersionUID = 1L;

    Unreadable(String message) {
      super(message);
    }
  }

  /**
   * Reads an event whose data names its provider.
   *
   * @throws Unreadable when the text is no JSON object with a type, or its data are incomplete
   */
  public static PaymentEvent ofMessage(String text) {
    PaymentEvent read = read(object(text), null);
    if (read instanceof PaymentEvent.Incomplete incomplete) {
      throw new Unreadable(incomplete.reason());
    }
    return read;
  }

  /**
   * Reads an event of the given provider, whatever its data says about providers.
   *
   * @throws Unreadable when the text is no JSON object with a type
   */
  public static PaymentEvent ofCallback(String provider, String text) {
    JsonObject event = object(text);
    if (event.get(DATA) instanceof JsonObject data) {
      JsonObject own = JSON.createObjectBuilder(data).add("provider", provider).build();
      return read(JSON.createObjectBuilder(event).add(DATA, own).build(), provider);
    }
    return read(event, provider);
  }

  /** Reads as much as it can of a message. A payment without a valid provider gets the fallback. */
  public static PaymentEvent ofDeadLetter(String fallbackProvider, String text) {
    try {
      String provider = data(object(text)).getString("provider", "");
      return read(object(text), provider.matches("[a-z0-9-]{1,32}") ? provider : fallbackProvider);
    } catch (Unreadable e) {
      return text.contains("payment.settled")
          ? new PaymentEvent.Incomplete(fallbackProvider, null, e.getMessage())
          : new PaymentEvent.Unknown("", e.getMessage());
    }
  }

  private static JsonObject object(String text) {
    try {
      return StrictJson.object(text);
    } catch (StrictJson.Malformed e) {
      throw new Unreadable(e.getMessage());
    }
  }

  private static PaymentEvent read(JsonObject event, String provider) {
    if (!(event.get("type") instanceof JsonString type)) {
      throw new Unreadable("The event has no type.");
    }
    if (type.getString().equals("payment.settled")) {
      return settled(event, provider);
    }
    if (List.of(AUTHORIZED, AUTHORIZATION_ENDED, HOLD_WITHOUT_ORDER_ENDED)
        .contains(type.getString())) {
      return authorization(event, type.getString());
    }
    if (ENDS.contains(type.getString()) || type.getString().equals(PROCESSING)) {
      return ended(event, type.getString());
    }
    return PaymentReversalFact.Change.of(type.getString())
        .map(change -> givenBack(event, change, type.getString()))
        .orElseGet(() -> new PaymentEvent.Unknown(type.getString(), null));
  }

  private static PaymentEvent authorization(JsonObject event, String type) {
    RequestDocument document = new RequestDocument(withPlainAmount(event));
    PaymentFact money =
        type.equals(HOLD_WITHOUT_ORDER_ENDED)
            ? PaymentFact.read(document.object(DATA), null)
            : PaymentFact.read(document.object(DATA));
    if (!document.errors().isEmpty()) {
      return new PaymentEvent.Unknown(type, fault(document));
    }
    AuthorizationFact fact =
        new AuthorizationFact(money, page(event).orElse(null), time(data(event), "captureBefore"));
    return type.equals(AUTHORIZED)
        ? new PaymentEvent.Authorized(fact)
        : new PaymentEvent.AuthorizationEnded(
            fact, data(event).getString("reason", "").equals("cancelled"));
  }

  private static PaymentEvent givenBack(
      JsonObject event, PaymentReversalFact.Change change, String type) {
    RequestDocument document = new RequestDocument(withPlainAmount(event));
    PaymentReversalFact fact =
        PaymentReversalFact.read(document.object(DATA), change, details(event, change));
    return document.errors().isEmpty()
        ? new PaymentEvent.GivenBack(fact)
        : new PaymentEvent.Unknown(type, fault(document));
  }

  /** These fields are optional, so one that cannot be read does not cost the event. */
  private static PaymentReversalFact.Details details(
      JsonObject event, PaymentReversalFact.Change change) {
    JsonObject data = data(event);
    return new PaymentReversalFact.Details(
        change.isDispute() ? time(event, "timestamp") : time(data, MADE_AT),
        time(data, "dueBy"),
        code(data.getString("reason", null)));
  }

  private static Instant time(JsonObject parent, String name) {
    Instant time = TimestampField.readOptional(new RequestDocument(parent), name);
    return time == null || !StoredInstant.isStorable(time)
        ? null
        : time.truncatedTo(ChronoUnit.MICROS);
  }

  /** The string if it can be stored as a code, else null. */
  public static String code(String text) {
    return text != null && CODE.matcher(text).matches() ? text : null;
  }

  /** The mark of the installation that has opened the payment of a readable event. */
  public static Optional<String> installation(String text) {
    return Optional.ofNullable(data(object(text)).getString(INSTALLATION, null));
  }

  /** The id of the payment page that a readable event names. */
  public static Optional<String> page(String text) {
    return page(object(text));
  }

  private static Optional<String> page(JsonObject event) {
    return Optional.ofNullable(Nfc.normalize(data(event).getString("paymentId", null)))
        .filter(id -> id.length() <= MAX_ID_LENGTH && StoredText.FORM.matcher(id).matches());
  }

  /** The business day of an event's {@code timestamp}; null if it has no usable one. */
  public static LocalDate valueDate(String text) {
    try {
      Instant time = time(object(text), "timestamp");
      return time == null || time.isBefore(Instant.EPOCH) ? null : BusinessTime.dayOf(time);
    } catch (Unreadable e) {
      return null;
    }
  }

  /** The {@link #MADE_AT} of a readable event. */
  public static Optional<Instant> madeAt(String text) {
    return Optional.ofNullable(time(data(object(text)), MADE_AT));
  }

  private static JsonObject data(JsonObject event) {
    return event.get(DATA) instanceof JsonObject data ? data : JsonValue.EMPTY_JSON_OBJECT;
  }

  private static String fault(RequestDocument document) {
    FieldError first = document.errors().get(0);
    return first.field() + " " + first.detail() + ".";
  }

  private static PaymentEvent ended(JsonObject event, String type) {
    RequestDocument document = new RequestDocument(event);
    RequestDocument data = document.object(DATA);
    PaymentEvent.Ended read =
        new PaymentEvent.Ended(
            type,
            data.text("provider"),
            Identifiers.inSmallLetters(data.text("orderId")),
            data.text("providerRef"),
            code(data(event).getString("reason", null)));
    data.check(new EndedPayment(read.provider(), read.orderId(), read.providerRef()));
    if (!document.errors().isEmpty()) {
      return new PaymentEvent.Unknown(type, fault(document));
    }
    return type.equals(PROCESSING)
        ? new PaymentEvent.Processing(read.provider(), read.orderId(), read.providerRef())
        : read;
  }

  private record EndedPayment(
      @NotNull @Size(min = 1, max = ProviderName.MAX_LENGTH) @ProviderName String provider,
      @NotNull @Size(min = 1, max = 255) @StoredText String orderId,
      @NotNull @Size(min = 1, max = 255) @StoredText String providerRef) {}

  /** Providers write amounts in several ways that have one meaning: 1290, "1290" and 1290.0. */
  private static JsonObject withPlainAmount(JsonObject event) {
    if (!(event.get(DATA) instanceof JsonObject data) || !data.containsKey(AMOUNT)) {
      return event;
    }
    JsonValue amount = data.get(AMOUNT);
    Matcher whole =
        amount instanceof JsonString text
            ? DIGITS.matcher(text.getString())
            : WHOLE_NUMBER.matcher(amount.toString());
    if (!whole.matches()) {
      return event;
    }
    JsonObject plain =
        JSON.createObjectBuilder(data).add(AMOUNT, Long.parseLong(whole.group(1))).build();
    return JSON.createObjectBuilder(event).add(DATA, plain).build();
  }

  private static PaymentEvent settled(JsonObject event, String provider) {
    RequestDocument document = new RequestDocument(withPlainAmount(event));
    RequestDocument data = document.object(DATA);
    boolean isForNoOrder = provider != null && isWithoutOrder(event);
    PaymentFact fact = isForNoOrder ? PaymentFact.read(data, null) : PaymentFact.read(data);
    if (document.errors().isEmpty()) {
      return new PaymentEvent.Settled(fact);
    }
    return new PaymentEvent.Incomplete(provider, claimedOrderId(event), fault(document));
  }

  /** A provider also tells of money that has nothing to do with us. */
  private static boolean isWithoutOrder(JsonObject event) {
    return event.get(DATA) instanceof JsonObject data
        && data.getOrDefault("orderId", JsonValue.NULL).equals(JsonValue.NULL);
  }

  private static String claimedOrderId(JsonObject event) {
    return event.get(DATA) instanceof JsonObject data
            && data.get("orderId") instanceof JsonString id
            && id.getString().length() <= MAX_ID_LENGTH
            && StoredText.FORM.matcher(id.getString()).matches()
        ? id.getString()
        : null;
  }
}
