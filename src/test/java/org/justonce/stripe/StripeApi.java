package org.justonce.stripe;

import static org.justonce.stripe.StripeForms.nestedFields;
import static org.justonce.stripe.StripeForms.parseForm;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A fake of Stripe's API, as unreliable as Stripe's documentation allows. The {@link StripeLedger}
 * stores the account's objects. Paths in the comments are pages of docs.stripe.com.
 */
public final class StripeApi {

  public static final String API_KEY = "sk_test_of-the-tests";

  private static final String SESSIONS_PATH = "/v1/checkout/sessions";
  private static final String PRICE_FIELD = "line_items[0][price_data]";
  private static final long DAY_SECONDS = Duration.ofDays(1).toSeconds();
  private static final long DELAY_SECONDS = Duration.ofMinutes(10).toSeconds();

  /** Far smaller than the requested size, so that clients must paginate. /api/pagination */
  private static final int PAGE_SIZE = 7;

  /** A fault to inject into a request. /error-low-level */
  public enum Fault {
    NONE,
    /** The request takes effect, and the connection breaks before the response. */
    RESPONSE_LOST,
    /** The request has no effect and gets 500, which is replayed for its key. */
    ERROR_BEFORE_EFFECT,
    /** The request takes effect but gets 500, which is replayed for its key. */
    ERROR_AFTER_EFFECT,
    /** The request gets 500, which is replayed for its key, and takes effect ten minutes later. */
    FINISHED_LATE,
    /** The request gets 429 before its idempotency key is checked. */
    RATE_LIMITED,
    /** The request gets 403, as with a restricted API key. */
    FORBIDDEN,
    /** A refund is accepted and stays pending. /refunds */
    STAYS_PENDING
  }

  /** An HTTP response. Status 0 stands for a broken connection. */
  public record Response(int status, String body, boolean isReplay) {}

  private record StoredResponse(String request, Response response, long at) {}

  private record DelayedWork(long at, Supplier<Response> work) {}

  private final StripeLedger ledger;
  private final Map<String, StoredResponse> responsesByKey = new HashMap<>();
  private final Map<String, StripeApi> connectedAccounts = new HashMap<>();
  private final Queue<DelayedWork> delayedWork = new ArrayDeque<>();
  private final Queue<Fault> nextFaults = new ArrayDeque<>();
  private final List<String> calls = new ArrayList<>();
  private Function<String, Fault> faultOfCall = call -> Fault.NONE;
  private String requiredAccountId;
  private Map<String, String> lastForm = Map.of();

  public StripeApi(StripeLedger ledger) {
    this.ledger = ledger;
  }

  /** Chooses the fault of each call, such as {@code GET /v1/events}. */
  public synchronized void injectFaults(Function<String, Fault> faultSource) {
    faultOfCall = faultSource;
  }

  /** Requires this account's id in each request's Stripe-Account header. /connect/authentication */
  public synchronized void requireAccountHeader(String connected) {
    requiredAccountId = connected;
  }

  /** Adds a connected account with its own objects, idempotency keys and faults. */
  public synchronized StripeApi addConnectedAccount(String id, StripeLedger accountLedger) {
    StripeApi api = new StripeApi(accountLedger);
    api.requireAccountHeader(id);
    accountLedger.objects.setConnectedAccount(id);
    connectedAccounts.put(id, api);
    return api;
  }

  /** Injects the fault into the next request that creates a session, a capture or a refund. */
  public synchronized void failNext(Fault fault) {
    nextFaults.add(fault);
  }

  /** The method and path of each request so far. */
  public synchronized List<String> calls() {
    return List.copyOf(calls);
  }

  /** The parameters of the last request that creates a session, a capture or a refund. */
  public synchronized Map<String, String> lastForm() {
    return lastForm;
  }

  /** Runs delayed work and expiries. Keys are forgotten after 24 hours. /api/idempotent_requests */
  public synchronized void processDueWork() {
    while (!delayedWork.isEmpty() && delayedWork.element().at() <= ledger.now()) {
      var _ = delayedWork.remove().work().get();
    }
    long now = ledger.now();
    responsesByKey.values().removeIf(stored -> stored.at() + DAY_SECONDS <= now);
    ledger.expireOverdue();
  }

  public synchronized Response serve(
      String method, URI uri, UnaryOperator<String> header, String body) {
    StripeApi connected = connectedAccounts.get(header.apply("Stripe-Account"));
    if (connected != null) {
      return connected.serve(method, uri, header, body);
    }
    processDueWork();
    String path = uri.getPath();
    calls.add(method + " " + path);
    if (!("Bearer " + API_KEY).equals(header.apply("Authorization"))) {
      return error(401, "api_key_invalid");
    }
    if (!Objects.equals(requiredAccountId, header.apply("Stripe-Account"))) {
      return error(404, "resource_missing");
    }
    boolean isCreation = method.equals("POST") && !path.matches(".*/(expire|cancel)");
    Fault fault =
        isCreation && !nextFaults.isEmpty()
            ? nextFaults.remove()
            : faultOfCall.apply(method + " " + path);
    if (fault == Fault.RATE_LIMITED || fault == Fault.FORBIDDEN) {
      return fault == Fault.FORBIDDEN
          ? error(403, "more_permissions_required")
          : error(429, "rate_limit");
    }
    Map<String, String> form = parseForm(Objects.requireNonNullElse(uri.getRawQuery(), body));
    lastForm = isCreation ? form : lastForm;
    Response response =
        method.equals("GET")
            ? runWithFault(fault, () -> read(path, form))
            : executeOnce(header.apply("Idempotency-Key"), path, form, fault);
    return fault == Fault.RESPONSE_LOST ? new Response(0, "", false) : response;
  }

  /** Replays a key's first response, even a 500, if the request is the same. /error-low-level */
  private Response executeOnce(String key, String path, Map<String, String> form, Fault fault) {
    Optional<String> tooLong = StripeSyntax.tooLongParameter(key, form);
    if (tooLong.isPresent()) {
      return error(400, "parameter_invalid_string", tooLong.get());
    }
    StoredResponse stored = responsesByKey.get(key);
    if (stored != null) {
      return stored.request().equals(path + form)
          ? new Response(stored.response().status(), stored.response().body(), true)
          : new Response(400, "{\"error\":{\"type\":\"idempotency_error\"}}", false);
    }
    Response response =
        runWithFault(
            fault,
            () ->
                switch (path) {
                  case SESSIONS_PATH -> createSession(form);
                  case "/v1/refunds" ->
                      refund(form, fault == Fault.STAYS_PENDING ? "pending" : "succeeded");
                  default -> changeState(path.split("/", -1), form);
                });
    if (key != null && response.status() / 100 != 4) {
      responsesByKey.put(key, new StoredResponse(path + form, response, ledger.now()));
    }
    return response;
  }

  private Response runWithFault(Fault fault, Supplier<Response> work) {
    if (fault == Fault.FINISHED_LATE) {
      delayedWork.add(new DelayedWork(ledger.now() + DELAY_SECONDS, work));
    } else if (fault != Fault.ERROR_BEFORE_EFFECT) {
      Response response = work.get();
      if (fault != Fault.ERROR_AFTER_EFFECT) {
        return response;
      }
    }
    return new Response(500, "", false);
  }

  /** A session must expire in 30 minutes to 24 hours. /api/checkout/sessions/create, /currencies */
  private Response createSession(Map<String, String> form) {
    long end = Long.parseLong(form.get("expires_at"));
    int amount = Integer.parseInt(form.get(PRICE_FIELD + "[unit_amount]"));
    String currency = form.get(PRICE_FIELD + "[currency]");
    if (!form.containsKey("success_url")) {
      return error(400, "parameter_missing");
    }
    for (String name : List.of("success_url", "cancel_url")) {
      if (form.containsKey(name) && !StripeSyntax.isUrl(form.get(name))) {
        return error(400, "url_invalid", name);
      }
    }
    // An account can have Managed Payments on by default. /payments/managed-payments
    if (!"false".equals(form.get("managed_payments[enabled]"))) {
      return error(400, "tax_code_missing");
    }
    if (end < ledger.now() + 30 * 60 || end > ledger.now() + DAY_SECONDS) {
      return error(400, "invalid_expires_at");
    }
    if (!Set.of("eur", "jpy", "kwd").contains(currency)
        || (currency.equals("kwd") && amount % 10 != 0)) {
      return error(400, "invalid_currency");
    }
    if (amount < 50) {
      return error(400, "amount_too_small");
    }
    return ok(
        ledger.createSession(
            Map.of(
                "client_reference_id",
                form.get("client_reference_id"),
                "amount_total",
                amount,
                "currency",
                currency,
                "expires_at",
                end,
                "metadata",
                nestedFields(form, "metadata[")),
            Json.createObjectBuilder(nestedFields(form, "payment_intent_data[metadata][")).build(),
            "manual".equals(form.get("payment_intent_data[capture_method]"))));
  }

  /** Expires a session, or cancels or captures an intent. /api/payment_intents */
  private Response changeState(String[] path, Map<String, String> form) {
    String id = path[path.length - 2];
    if (ledger.get(id) == null) {
      return error(404, "resource_missing");
    }
    if (path[2].equals("checkout")) {
      return ledger.isOpen(id) ? ok(ledger.expire(id)) : error(400, "session_not_open");
    }
    if (!ledger.holds.isHeld(id)) {
      return error(400, "payment_intent_unexpected_state");
    }
    if (path[4].equals("cancel")) {
      String reason = form.get("cancellation_reason");
      return ok(
          ledger.holds.cancel(
              id, reason == null ? Map.of() : Map.of("cancellation_reason", reason)));
    }
    int capturable = ledger.get(id).getInt("amount_capturable");
    int amount =
        Integer.parseInt(form.getOrDefault("amount_to_capture", String.valueOf(capturable)));
    return amount < 50 || amount > capturable
        ? error(400, amount < 50 ? "amount_too_small" : "amount_too_large")
        : ok(ledger.holds.capture(id, amount));
  }

  private Response refund(Map<String, String> form, String status) {
    String intent = form.get("payment_intent");
    int amount = Integer.parseInt(form.get("amount"));
    if (ledger.get(intent) == null) {
      return error(404, "resource_missing");
    }
    if (ledger.holds.isHeld(intent)) {
      return ok(ledger.holds.refund(intent, nestedFields(form, "metadata[")));
    }
    return amount > ledger.refundableAmount(intent)
        ? error(400, "amount_too_large")
        : ok(ledger.get(ledger.refund(intent, amount, status, nestedFields(form, "metadata["))));
  }

  private Response read(String path, Map<String, String> query) {
    if (path.equals("/v1/events")) {
      return page(events(query), query);
    }
    boolean isList = path.equals("/v1/refunds");
    JsonObject found =
        ledger.get(
            isList ? query.get("payment_intent") : path.substring(path.lastIndexOf('/') + 1));
    if (found == null) {
      return error(404, "resource_missing");
    }
    return isList ? page(ledger.refunds(found.getString("id")), query) : ok(found);
  }

  /** Stripe lists only the events of the last 30 days. /webhooks/process-undelivered-events */
  private List<JsonObject> events(Map<String, String> query) {
    long from =
        Math.max(Long.parseLong(query.get("created[gte]")), ledger.now() - 30 * DAY_SECONDS);
    long to = Long.parseLong(query.get("created[lte]"));
    List<String> types = List.of(query.get("types[]").split(",", -1));
    return ledger.all("event").stream()
        .filter(event -> types.contains(event.getString("type")))
        .filter(event -> event.getJsonNumber("created").longValue() >= from)
        .filter(event -> event.getJsonNumber("created").longValue() <= to)
        .toList();
  }

  /** Returns one page of a list, newest first. /api/pagination */
  private Response page(List<JsonObject> all, Map<String, String> query) {
    String after = query.get("starting_after");
    int end = after == null ? all.size() : all.indexOf(ledger.get(after));
    if (end < 0) {
      return error(400, "resource_missing");
    }
    List<JsonObject> page = new ArrayList<>(all.subList(Math.max(0, end - PAGE_SIZE), end));
    Collections.reverse(page);
    return ok(
        Json.createObjectBuilder(
                Map.of("object", "list", "has_more", end > PAGE_SIZE, "data", page))
            .build());
  }

  private static Response ok(JsonObject body) {
    return new Response(200, body.toString(), false);
  }

  private static Response error(int status, String code) {
    return error(status, code, null);
  }

  private static Response error(int status, String code, String parameter) {
    return new Response(
        status,
        "{\"error\":{\"type\":\"invalid_request_error\",\"code\":\"%s\",\"message\":\"%s\"%s}}"
            .formatted(
                code,
                code.replace('_', ' '),
                parameter == null ? "" : ",\"param\":\"" + parameter + "\""),
        false);
  }
}
