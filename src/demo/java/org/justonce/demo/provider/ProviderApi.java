package org.justonce.demo.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/**
 * The calls of the generic provider protocol, which Justonce makes. The id of a payment or refund
 * follows from the request's idempotency key, so a retry finds what the first attempt has made.
 */
record ProviderApi(PaymentStore store, URI address) {

  Reply open(Request request) {
    String reference = request.header("Justonce-Order-Reference").map(Request::decode).orElse("");
    Payment requested =
        new Payment(idOf("demo-", request), reference, Instant.now(), Fields.of(request));
    Payment stored = store.addIfAbsent(requested);
    if (!stored.request().equals(requested.request())) {
      throw keyReused();
    }
    return Reply.json(
        201,
        Jsons.object().add("id", stored.id()).add("url", address + PaymentPages.pathOf(stored)));
  }

  /** An unknown payment counts as expired, because nobody can pay it. */
  Reply lookUp(Request request) {
    return Reply.json(
        200,
        store
            .with(request.id(), payment -> describe(payment, payment.status().wireName()))
            .orElseGet(() -> Jsons.object().add("status", "expired")));
  }

  Reply cancel(Request request) {
    return store.with(request.id(), ProviderApi::cancel).orElseThrow(ProviderApi::notOpen);
  }

  private static Reply cancel(Payment payment) {
    Action action = payment.isPossible(Action.RELEASE) ? Action.RELEASE : Action.CANCEL;
    if (!payment.isPossible(action)) {
      throw notOpen();
    }
    payment.perform(action, OptionalLong.empty(), payment.webhookMode());
    return Reply.json(200, describe(payment, payment.status().wireName()));
  }

  /** A payment is captured once, so every later request gets the result of the first. */
  Reply capture(Request request) {
    long amountMinor = Fields.amountMinor(Fields.of(request));
    return store
        .with(request.id(), payment -> capture(payment, amountMinor))
        .orElseThrow(() -> new HttpError(422, "There is no such payment."));
  }

  private static Reply capture(Payment payment, long amountMinor) {
    if (payment.isPossible(Action.CAPTURE)) {
      payment.perform(Action.CAPTURE, OptionalLong.of(amountMinor), payment.webhookMode());
    }
    return Reply.json(
        200,
        payment.status() == Payment.Status.PAID
            ? describe(payment, "done")
            : failure("payment_not_held"));
  }

  Reply refund(Request request) {
    JsonObject body = Fields.of(request);
    String refundRef = idOf("refund-", request);
    JsonObjectBuilder result =
        store
            .with(Fields.string(body, "providerRef"), payment -> refund(payment, refundRef, body))
            .orElseGet(() -> failure("unknown_payment"));
    return Reply.json(201, result.add("id", refundRef));
  }

  private static JsonObjectBuilder refund(Payment payment, String refundRef, JsonObject body) {
    long amountMinor = Fields.amountMinor(body);
    for (Event earlier : payment.refunds()) {
      if (earlier.data().getString("refundRef").equals(refundRef)) {
        if (earlier.amountMinor() != amountMinor) {
          throw keyReused();
        }
        return describeRefund(earlier);
      }
    }
    if (!payment.isPossible(Action.REFUND) || amountMinor > payment.availableMinor()) {
      return failure("amount_not_refundable");
    }
    Optional<String> refundId = Optional.ofNullable(body.getString("refundId", null));
    return describeRefund(payment.refund(refundRef, refundId, amountMinor));
  }

  Reply listRefunds(Request request) {
    List<JsonObject> refunds =
        store.with(request.id(), Payment::refunds).orElse(List.of()).stream()
            .map(refund -> describeRefund(refund).build())
            .toList();
    return Reply.json(200, Jsons.object().add("items", Jsons.array(refunds)));
  }

  private static JsonObjectBuilder describe(Payment payment, String status) {
    JsonObjectBuilder json =
        Jsons.object()
            .add("status", status)
            .add("providerRef", payment.id())
            .add("amountMinor", payment.amountMinor())
            .add("currency", payment.request().currency());
    payment.captureBefore().ifPresent(deadline -> json.add("captureBefore", deadline.toString()));
    return json;
  }

  private static JsonObjectBuilder describeRefund(Event refund) {
    JsonObjectBuilder json =
        Jsons.object().add("id", refund.data().getString("refundRef")).add("status", "done");
    refund.data().forEach(json::add);
    return json;
  }

  private static JsonObjectBuilder failure(String reason) {
    return Jsons.object().add("status", "failed").add("reason", reason);
  }

  private static String idOf(String prefix, Request request) {
    String key =
        request
            .header("Idempotency-Key")
            .orElseThrow(() -> new HttpError(400, "The header Idempotency-Key is missing."));
    return prefix + UUID.nameUUIDFromBytes(key.getBytes(UTF_8));
  }

  private static HttpError keyReused() {
    return new HttpError(422, "This Idempotency-Key was used for another request.");
  }

  private static HttpError notOpen() {
    return new HttpError(409, "This payment is neither open nor held.");
  }
}
