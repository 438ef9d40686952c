package org.justonce.it.compat;

import static org.justonce.it.rig.ProviderServer.refundsOf;
import static org.justonce.it.rig.ProviderServer.send;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.ProviderServer.Request;

/**
 * A stub payment provider that derives ids from idempotency keys, so a retry gets the same id. Its
 * responses must not change, because the fixtures of earlier releases contain them. A hold is an
 * authorized payment that awaits capture or release.
 */
final class KeyedProvider implements AutoCloseable {

  static final int REJECTED_CAPTURE_AMOUNT = 1313;

  static final int PENDING_CAPTURE_AMOUNT = 7777;

  private final Set<String> refundIds = ConcurrentHashMap.newKeySet();
  private final ProviderServer server = new ProviderServer(0, this::respond);
  private volatile boolean failsHoldCalls;
  private volatile boolean dropsResponses;
  private volatile String lastUnansweredPaymentId;

  String url() {
    return server.url();
  }

  /** From now on, requests for payments and refunds get no response. */
  void stopResponding() {
    dropsResponses = true;
  }

  void resumeResponding() {
    dropsResponses = false;
  }

  /** From now on, captures and releases get 503. */
  void failCapturesAndReleases() {
    failsHoldCalls = true;
  }

  Optional<String> lastUnansweredPaymentId() {
    return Optional.ofNullable(lastUnansweredPaymentId);
  }

  /** The ids of all requested refunds, with or without a response. */
  Set<String> refundIds() {
    return Set.copyOf(refundIds);
  }

  /**
   * Returns the calls so far, as {@code capture <amount> <key>}, {@code cancel} or {@code refund
   * <amount> <providerRef>}.
   *
   * @param targetId for a hold, the provider's payment id; for a refund, the order id, or the
   *     payment reference if there is no order
   */
  List<String> callsAbout(String targetId) {
    return Stream.concat(
            server.requests(targetId).stream().filter(Request::isCaptureOrCancellation),
            server.requests(refundsOf(targetId)).stream())
        .map(KeyedProvider::describe)
        .toList();
  }

  private static String describe(Request request) {
    if (request.path().endsWith("/cancel")) {
      return "cancel";
    }
    int amount = request.json().getInt("amountMinor");
    return request.isRefund()
        ? "refund " + amount + " " + request.json().getString("providerRef")
        : "capture " + amount + " " + request.key();
  }

  /** A refund with the reason {@code slow} stays pending. */
  private void respond(Request request, HttpExchange exchange) throws IOException {
    String id = request.createdId();
    if (request.isCaptureOrCancellation()) {
      String result = request.path().endsWith("/capture") ? captureResult(request) : "{}";
      send(exchange, failsHoldCalls ? 503 : 200, failsHoldCalls ? "{}" : OrdersClient.json(result));
    } else if (request.isRefund()) {
      refundIds.add(id);
      if (!dropsResponses) {
        String status = request.body().contains("\"slow\"") ? "pending" : "done";
        send(exchange, 201, "{\"id\":\"%s\",\"status\":\"%s\"}".formatted(id, status));
      }
    } else if (dropsResponses) {
      lastUnansweredPaymentId = id;
    } else {
      send(exchange, 201, "{\"id\":\"%1$s\",\"url\":\"https://pay.example/%1$s\"}".formatted(id));
    }
  }

  /** A captured payment gets a different reference than its hold. */
  private static String captureResult(Request request) {
    int amount = request.json().getInt("amountMinor");
    return switch (amount) {
      case REJECTED_CAPTURE_AMOUNT -> "{'status':'failed','reason':'declined'}";
      case PENDING_CAPTURE_AMOUNT -> "{'status':'pending'}";
      default ->
          "{'status':'done','providerRef':'money-%s','amountMinor':%d,'currency':'EUR'}"
              .formatted(request.target(), amount);
    };
  }

  @Override
  public void close() {
    server.close();
  }
}
