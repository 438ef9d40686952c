package org.justonce.provider.stripe;

import static org.justonce.provider.stripe.StripeFields.object;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderLookups.PaymentState;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.provider.WebhookResult;

/**
 * Looks up Checkout Sessions, holds (uncaptured card authorizations), refunds and events at Stripe.
 *
 * <p>Source: Stripe, "Process undelivered webhook events", and the API reference of Checkout
 * Sessions.
 */
final class StripeLookups implements ProviderLookups {

  /** Polls overlap by this time, because clocks differ and Stripe may list an event late. */
  private static final Duration POLL_OVERLAP = Duration.ofMinutes(5);

  private static final String SESSIONS = "/v1/checkout/sessions/";
  private static final String INTENTS = "/v1/payment_intents/";

  private final StripeAccounts accounts;
  private final StripeReader stripe;
  private final ProviderSettings provider;

  StripeLookups(StripeAccounts accounts, ProviderSettings provider) {
    this.accounts = accounts;
    this.stripe = new StripeReader(accounts.clientForExistingPayments());
    this.provider = provider;
  }

  @Override
  public PaymentLookup lookUpCheckout(String orderId, String paymentId)
      throws IOException, TimeoutException, InterruptedException {
    JsonObject session = stripe.get(SESSIONS + ProviderHttp.urlEncode(paymentId));
    return switch (session.getString("status")) {
      case "open" -> PaymentLookup.OPEN;
      case "expired" ->
          new PaymentLookup(PaymentState.ENDED, StripeEvent.ofLookup(StripeEvent.EXPIRED, session));
      case "complete" ->
          object(session, "metadata").containsKey(StripeSession.MANUAL_CAPTURE_KEY)
              ? lookUpManualCapture(paymentId, session)
              : lookUpCompletedSession(session);
      default -> throw new IOException("The session has an unknown status.");
    };
  }

  private PaymentLookup lookUpCompletedSession(JsonObject session)
      throws IOException, TimeoutException, InterruptedException {
    boolean isPaid = session.getString("payment_status").equals("paid");
    return !isPaid && hasFailed(session.getString("payment_intent"))
        ? new PaymentLookup(PaymentState.ENDED, StripeEvent.ofLookup(StripeEvent.FAILED, session))
        : new PaymentLookup(
            isPaid ? PaymentState.PAID : PaymentState.PROCESSING,
            StripeEvent.ofLookup(StripeEvent.COMPLETED, session));
  }

  /** Uses the payment intent, because the session does not show what was captured. */
  private PaymentLookup lookUpManualCapture(String sessionId, JsonObject session)
      throws IOException, TimeoutException, InterruptedException {
    JsonObject intent = fetchIntent(session.getString("payment_intent"));
    return switch (intent.getString("status")) {
      case "requires_capture", "succeeded" -> heldOrPaidResult(intent, sessionId, false);
      case "canceled" ->
          new PaymentLookup(PaymentState.ENDED, StripeEvent.ofLookup(StripeEvent.EXPIRED, session));
      case "requires_payment_method" ->
          new PaymentLookup(PaymentState.ENDED, StripeEvent.ofLookup(StripeEvent.FAILED, session));
      default ->
          new PaymentLookup(
              PaymentState.PROCESSING, StripeEvent.ofLookup(StripeEvent.PROCESSING, session));
    };
  }

  @Override
  public PaymentLookup lookUpHold(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    JsonObject intent = fetchIntent(hold.providerRef());
    return switch (intent.getString("status")) {
      case "requires_capture", "succeeded" ->
          heldOrPaidResult(intent, hold.paymentId(), hold.hold().captureBefore() == null);
      // After a capture has failed, the intent holds no money and needs a new payment method.
      case "canceled", "requires_payment_method" ->
          new PaymentLookup(
              PaymentState.ENDED,
              WebhookResult.Verified.ofEndedHold(hold, !StripeFields.hasExpired(intent)));
      default -> PaymentLookup.PROCESSING;
    };
  }

  private PaymentLookup heldOrPaidResult(JsonObject intent, String paymentId, boolean needsDeadline)
      throws IOException, TimeoutException, InterruptedException {
    Map<String, String> extraFields = new HashMap<>(Map.of("paymentId", paymentId));
    if (intent.getString("status").equals("succeeded")) {
      timeOfCapture(intent).ifPresent(time -> extraFields.put(PaymentEventReader.MADE_AT, time));
      return new PaymentLookup(
          PaymentState.PAID, StripeEvent.ofLookup(StripeEvent.SUCCEEDED, intent, extraFields));
    }
    if (needsDeadline) {
      ifPermitted(() -> captureDeadline(intent))
          .ifPresent(time -> extraFields.put("captureBefore", time));
    }
    return new PaymentLookup(
        PaymentState.AUTHORIZED, StripeEvent.ofLookup(StripeEvent.CAPTURABLE, intent, extraFields));
  }

  /** Reads the capture deadline from the charge. Only card payments have one. */
  private Optional<String> captureDeadline(JsonObject intent)
      throws IOException, TimeoutException, InterruptedException {
    if (!(intent.get("latest_charge") instanceof JsonString charge)) {
      return Optional.empty();
    }
    JsonObject details =
        object(
            stripe.get("/v1/charges/" + ProviderHttp.urlEncode(charge.getString())),
            "payment_method_details");
    return Optional.ofNullable(StripeFields.time(object(details, "card"), "capture_before", 0));
  }

  /**
   * Finds the capture time when it is needed to tell a real refund from the release of the
   * uncaptured amount. Only the capture's event has this time, so events near the refund are
   * searched. If none matches, the capture was earlier, and the intent's creation time is used.
   */
  private Optional<String> timeOfCapture(JsonObject intent)
      throws IOException, TimeoutException, InterruptedException {
    long received = intent.getJsonNumber("amount_received").longValue();
    long uncaptured = uncapturedAmount(intent);
    List<JsonObject> refunds =
        uncaptured == 0 || uncaptured > received ? List.of() : refundsOf(intent.getString("id"));
    if (refunds.isEmpty() || refunds.get(0).getJsonNumber("amount").longValue() != uncaptured) {
      return Optional.empty();
    }
    long refundedAt = refunds.get(0).getJsonNumber("created").longValue();
    String nearbyEvents =
        "/v1/events?types%%5B%%5D=%s&created%%5Bgte%%5D=%d&created%%5Blte%%5D=%d"
            .formatted(
                StripeEvent.SUCCEEDED,
                refundedAt - AuthorizationStore.RELEASE_WINDOW.toSeconds(),
                refundedAt + AuthorizationStore.RELEASE_WINDOW.toSeconds());
    StripeReader accountReader =
        new StripeReader(
            accounts.clientOwning(INTENTS + ProviderHttp.urlEncode(intent.getString("id"))));
    JsonObject timeSource =
        accountReader.listAll(nearbyEvents).stream()
            .filter(
                event -> intent.get("id").equals(object(object(event, "data"), "object").get("id")))
            .findFirst()
            .orElse(intent);
    return Optional.ofNullable(StripeFields.time(timeSource, "created", 0));
  }

  private JsonObject fetchIntent(String id)
      throws IOException, TimeoutException, InterruptedException {
    return stripe.get(INTENTS + ProviderHttp.urlEncode(id));
  }

  private interface FieldLookup {
    Optional<String> run() throws IOException, TimeoutException, InterruptedException;
  }

  /** Runs the lookup; empty if the API key lacks the permission. */
  private static Optional<String> ifPermitted(FieldLookup lookup)
      throws IOException, TimeoutException, InterruptedException {
    try {
      return lookup.run();
    } catch (ProviderStatusException e) {
      if (e.isForbidden()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Checks the payment intent, because a session looks the same for a failed or pending debit. */
  private boolean hasFailed(String intentId)
      throws IOException, TimeoutException, InterruptedException {
    return ifPermitted(() -> Optional.of(fetchIntent(intentId).getString("status")))
        .filter(Set.of("requires_payment_method", "canceled")::contains)
        .isPresent();
  }

  @Override
  public Optional<Instant> timeOfMovement(String lookupRef)
      throws IOException, TimeoutException, InterruptedException {
    return StripeMovement.lookUp(stripe, lookupRef);
  }

  @Override
  public boolean cancel(String paymentId)
      throws IOException, TimeoutException, InterruptedException {
    try {
      StripeHttp.execute(() -> stripe.client().v1().checkout().sessions().expire(paymentId));
    } catch (RejectedByProviderException e) {
      // The session is no longer open. The caller looks up its status.
    }
    return true;
  }

  @Override
  public List<WebhookResult.Verified> refunds(String providerRef)
      throws IOException, TimeoutException, InterruptedException {
    return refundsOf(providerRef).stream()
        .filter(refund -> !StripeFields.isExpiredHoldRelease(refund))
        .map(refund -> StripeEvent.ofLookup("refund.updated", refund))
        .toList();
  }

  @Override
  public Optional<ReleaseLookup> lookUpRelease(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    long uncaptured = uncapturedAmount(fetchIntent(hold.providerRef()));
    String releaseRef = null;
    List<WebhookResult.Verified> realRefunds = new ArrayList<>();
    for (JsonObject refund : refundsOf(hold.providerRef())) {
      if (refund.getJsonNumber("amount").longValue() == uncaptured) {
        Optional<String> category = ifPermitted(() -> reportingCategory(refund));
        if (category.isEmpty()) {
          return Optional.empty();
        } else if (category.get().equals("partial_capture_reversal")) {
          releaseRef = refund.getString("id");
        } else {
          // The field makes the event new to the inbox, which may have taken it for the release.
          realRefunds.add(
              StripeEvent.ofLookup(
                  "refund.updated", refund, Map.of("reportingCategory", category.get())));
        }
      }
    }
    return Optional.of(new ReleaseLookup(releaseRef, realRefunds));
  }

  /** Only its balance transaction tells a release from a refund. A pending refund may have none. */
  private Optional<String> reportingCategory(JsonObject refund)
      throws IOException, TimeoutException, InterruptedException {
    return refund.get("balance_transaction") instanceof JsonString id
        ? Optional.of(
            stripe
                .get("/v1/balance_transactions/" + ProviderHttp.urlEncode(id.getString()))
                .getString("reporting_category"))
        : Optional.empty();
  }

  private static long uncapturedAmount(JsonObject intent) {
    return intent.getJsonNumber("amount").longValue()
        - intent.getJsonNumber("amount_received").longValue();
  }

  private List<JsonObject> refundsOf(String intentId)
      throws IOException, TimeoutException, InterruptedException {
    return stripe.listAll("/v1/refunds?payment_intent=" + ProviderHttp.urlEncode(intentId));
  }

  @Override
  public boolean listsEvents() {
    return true;
  }

  /**
   * The cursor is a time, since Stripe forgets the ids of old events. Stripe lists the newest
   * first, so while a time window is only partly read, the cursor is {@code "from to lastEventId"}.
   */
  @Override
  public Events events(String cursor, Instant until)
      throws IOException, TimeoutException, InterruptedException {
    String[] parts = cursor.split(" ", 3);
    long from = Long.parseLong(parts[0]);
    long to = parts.length > 1 ? Long.parseLong(parts[1]) : until.getEpochSecond();
    String types =
        StripeEvent.POLLED_TYPES.stream()
            .map(type -> "&types%5B%5D=" + type)
            .collect(Collectors.joining());
    StripeReader reader = new StripeReader(accounts.clientForNewPayments());
    JsonObject page =
        reader.listPage(
            "/v1/events?created%5Bgte%5D="
                + (Math.min(from, to) - POLL_OVERLAP.toSeconds())
                + "&created%5Blte%5D="
                + to
                + types,
            parts.length > 1 ? parts[2] : "");
    List<WebhookResult.Verified> events = new ArrayList<>();
    for (JsonObject item : StripeReader.items(page)) {
      switch (StripeEvent.read(item, provider)) {
        case WebhookResult.Verified event -> events.addFirst(event);
        case WebhookResult.Ignored _, WebhookResult.Rejected _ -> {}
      }
    }
    String after = StripeReader.nextCursor(page);
    return new Events(
        events,
        after.isEmpty() ? String.valueOf(to) : from + " " + to + " " + after,
        !after.isEmpty());
  }
}
