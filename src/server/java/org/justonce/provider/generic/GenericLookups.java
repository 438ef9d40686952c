package org.justonce.provider.generic;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.TimestampField;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.provider.MovementTime;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderLookups.PaymentState;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.ProviderRefund;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.WebhookResult;
import org.justonce.text.NullableText;

/** Looks up and cancels payments, and lists refunds, through Justonce's own provider protocol. */
record GenericLookups(ProviderSettings provider, ProviderHttp http) implements ProviderLookups {

  private static final int MAX_BODY_BYTES = 1024 * 1024;
  private static final int MAX_REFUNDS = 1000;
  private static final Set<Integer> UNSUPPORTED_STATUSES = Set.of(404, 405, 501);

  @Override
  public PaymentLookup lookUpCheckout(String orderId, String paymentId)
      throws IOException, TimeoutException, InterruptedException {
    return toLookup(orderId, paymentId, ProviderPayment.document(send("GET", paymentId, "")));
  }

  private static PaymentLookup toLookup(String orderId, String paymentId, RequestDocument body)
      throws IOException {
    String status = status(body);
    JsonObjectBuilder data =
        JSON.createObjectBuilder().add("orderId", orderId).add("providerRef", paymentId);
    return switch (status) {
      case "open" -> PaymentLookup.OPEN;
      case "processing" ->
          new PaymentLookup(PaymentState.PROCESSING, event("payment.processing", data, body));
      case "failed", "expired", "cancelled" ->
          new PaymentLookup(PaymentState.ENDED, event("payment." + status, data, body));
      case "authorized" ->
          new PaymentLookup(
              PaymentState.AUTHORIZED,
              event(
                  PaymentEventReader.AUTHORIZED,
                  paymentFields(orderId, paymentId, body)
                      .add("captureBefore", NullableText.of(body.optionalText("captureBefore"))),
                  body));
      case "paid" -> new PaymentLookup(PaymentState.PAID, settledEvent(orderId, paymentId, body));
      default ->
          throw new IOException(
              "status must be open, processing, authorized, paid, failed, expired or cancelled.");
    };
  }

  static String status(RequestDocument response) {
    return String.valueOf(response.text("status")).toLowerCase(Locale.ROOT);
  }

  /** Builds the {@code payment.settled} event for the payment that a response reports. */
  static WebhookResult.Verified settledEvent(
      String orderId, String paymentId, RequestDocument response) throws IOException {
    return event("payment.settled", paymentFields(orderId, paymentId, response), response);
  }

  private static JsonObjectBuilder paymentFields(
      String orderId, String paymentId, RequestDocument source) {
    return amountFields(source)
        .add("orderId", orderId)
        .add("providerRef", NullableText.of(source.text("providerRef")))
        .add("paymentId", paymentId);
  }

  @Override
  public PaymentLookup lookUpHold(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    RequestDocument response = ProviderPayment.document(send("GET", hold.paymentId(), ""));
    PaymentLookup lookup = toLookup(hold.orderId(), hold.paymentId(), response);
    return switch (lookup.state()) {
      case AUTHORIZED, PAID -> lookup;
      case ENDED ->
          new PaymentLookup(
              PaymentState.ENDED,
              WebhookResult.Verified.ofEndedHold(hold, status(response).equals("cancelled")));
      case OPEN, PROCESSING -> PaymentLookup.PROCESSING;
    };
  }

  @Override
  public boolean cancel(String paymentId)
      throws IOException, TimeoutException, InterruptedException {
    try {
      send("POST", paymentId, "/cancel");
    } catch (ProviderStatusException e) {
      if (UNSUPPORTED_STATUSES.contains(e.status())) {
        return false;
      }
      if (e.status() != 409) {
        throw e;
      }
    }
    return true;
  }

  @Override
  public List<WebhookResult.Verified> refunds(String providerRef)
      throws IOException, TimeoutException, InterruptedException {
    RequestDocument list = ProviderPayment.document(send("GET", providerRef, "/refunds"));
    List<WebhookResult.Verified> events = new ArrayList<>();
    for (RequestDocument item : list.objects("items", MAX_REFUNDS)) {
      ProviderRefund refund =
          new ProviderRefund(
              item.text("id"), ProviderRefund.status(item), item.optionalText("reason"));
      ProviderPayment.check(item, refund);
      events.add(
          event(
              PaymentReversalFact.Change.ofRefundStatus(refund.status()).type(),
              amountFields(item)
                  .add("providerRef", providerRef)
                  .add("refundRef", refund.id())
                  .add("refundId", NullableText.of(item.optionalText("refundId")))
                  .add("reason", NullableText.of(refund.failureCode())),
              item));
    }
    ProviderPayment.requireValid(list);
    return events;
  }

  @Override
  public boolean listsEvents() {
    return false;
  }

  @Override
  public Events events(String cursor, Instant until) {
    throw new UnsupportedOperationException("the generic protocol lists no events");
  }

  private static JsonObjectBuilder amountFields(RequestDocument source) {
    return JSON.createObjectBuilder()
        .add("amountMinor", source.int64("amountMinor"))
        .add("currency", NullableText.of(source.text("currency")));
  }

  private static WebhookResult.Verified event(
      String type, JsonObjectBuilder data, RequestDocument source) throws IOException {
    Instant movedAt = TimestampField.readOptional(source, "movedAt");
    ProviderPayment.requireValid(source);
    return WebhookResult.Verified.ofLookup(
            JSON.createObjectBuilder().add("type", type).add("data", data).build().toString())
        .withMovement(MovementTime.at(movedAt));
  }

  private byte[] send(String method, String paymentId, String subpath)
      throws IOException, TimeoutException, InterruptedException {
    OutboundRequest request =
        GenericProtocol.request(
            provider,
            method,
            "/payments/" + ProviderHttp.urlEncode(paymentId) + subpath,
            Map.of(),
            "");
    OutboundResponse response = http.send(provider, request, MAX_BODY_BYTES);
    if (response.statusCode() / 100 != 2) {
      throw new ProviderStatusException(response.statusCode(), false);
    }
    return response.body();
  }
}
