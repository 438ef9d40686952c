package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.UncheckedIo;

/**
 * A stub of a payment provider that speaks Justonce's own protocol
 * (reference/provider-protocol.md), on a loopback port. It creates one payment or refund per {@code
 * Idempotency-Key}.
 *
 * <p>Requests are recorded, and responses scripted, per <em>target</em>. The target of a payment is
 * the order's id, that of a capture or cancellation is the payment id in its URL, and that of a
 * refund is given by {@link #refundsOf}.
 */
public final class ProviderServer implements AutoCloseable {

  private static final int MAX_HOLD_SECONDS = 120;

  private final Map<String, TargetState> targets = new ConcurrentHashMap<>();
  private final Semaphore failuresToInject = new Semaphore(0);
  private final AtomicInteger failures = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Responder defaultResponder;
  private final HttpServer server;

  public record Request(String path, Headers headers, String body) {

    public String key() {
      return headers.getFirst("Idempotency-Key");
    }

    /** The id of the payment or refund that the request creates. It depends only on the key. */
    public String createdId() {
      return (isRefund() ? "re-" : "pay-") + key();
    }

    public boolean isRefund() {
      return path.startsWith("/refunds");
    }

    public boolean isCaptureOrCancellation() {
      return path.startsWith("/payments/");
    }

    public JsonObject json() {
      return JsonText.object(body.isEmpty() ? "{}" : body);
    }

    public String target() {
      if (isCaptureOrCancellation()) {
        return path.split("/", -1)[2];
      }
      JsonObject json = json();
      return isRefund()
          ? refundsOf(json.getString("orderId", json.getString("providerRef")))
          : json.getString("orderId");
    }
  }

  /** Responds to a request, or leaves the caller waiting by not closing the exchange. */
  public interface Responder {
    void respond(Request request, HttpExchange exchange) throws IOException;
  }

  private static final class TargetState {
    final List<Request> requests = new CopyOnWriteArrayList<>();
    final Queue<Responder> script = new ConcurrentLinkedQueue<>();
    final AtomicInteger heldRequests = new AtomicInteger();
    final CountDownLatch release = new CountDownLatch(1);
  }

  /** Starts a provider that accepts every request, except that a capture of 1 cent fails. */
  public ProviderServer(int port) {
    this(port, ProviderServer::accept);
  }

  /** Starts a provider that passes requests without a scripted response to the responder. */
  public ProviderServer(int port, Responder defaultResponder) {
    this.defaultResponder = defaultResponder;
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    server = UncheckedIo.get(() -> HttpServer.create(address, 0));
    server.createContext("/payments", this::serve);
    server.createContext("/refunds", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  public String url() {
    return url(server.getAddress().getPort());
  }

  /** The target of the refunds of an order, or of a payment that has no order. */
  public static String refundsOf(String orderIdOrProviderRef) {
    return "refunds-of-" + orderIdOrProviderRef;
  }

  /** Holds the response to the next request until {@link #release} is called. */
  public void hold(String target) {
    delay(target, MAX_HOLD_SECONDS);
  }

  /** Delays the response to the next request. */
  public void delay(String target, int seconds) {
    state(target)
        .script
        .add(
            (request, exchange) -> {
              awaitRelease(target, seconds);
              defaultResponder.respond(request, exchange);
            });
  }

  /** Sends the held responses, and holds no further response for the target. */
  public void release(String target) {
    state(target).release.countDown();
  }

  /**
   * Makes the next request fail.
   *
   * @param fault {@code disconnect} closes the connection; {@code break} closes it after half the
   *     response; {@code hang} stalls after half the response; {@code hold} stalls before the
   *     response; {@code refuse-late} stalls and then responds with 422. {@link #release} ends a
   *     stall.
   */
  public void fail(String target, String fault) {
    Queue<Responder> script = state(target).script;
    switch (fault) {
      case "hold" -> hold(target);
      case "disconnect" -> script.add((request, exchange) -> exchange.close());
      case "break" -> script.add((request, exchange) -> sendHalf(request, exchange, 0));
      case "hang" ->
          script.add((request, exchange) -> sendHalf(request, exchange, MAX_HOLD_SECONDS));
      case "refuse-late" ->
          script.add(
              (request, exchange) -> {
                awaitRelease(target, MAX_HOLD_SECONDS);
                send(exchange, 422, "");
              });
      default -> throw new IllegalArgumentException(fault);
    }
  }

  /** Sets the response to the next request. */
  public void respond(String target, int status, String body) {
    state(target)
        .script
        .add(
            (request, exchange) -> {
              exchange.getResponseHeaders().set("Location", "/payments");
              send(exchange, status, body);
            });
  }

  /** Makes the next payment or refund of any target take effect, but get status 500. */
  public void failOnce() {
    failuresToInject.release();
  }

  /** How many requests have failed because of {@link #failOnce}. */
  public int failures() {
    return failures.get();
  }

  public List<Request> requests(String target) {
    return List.copyOf(state(target).requests);
  }

  public Request lastRequest(String target) {
    return state(target).requests.get(requestCount(target) - 1);
  }

  public int requestCount(String target) {
    return state(target).requests.size();
  }

  public int heldRequestCount(String target) {
    return state(target).heldRequests.get();
  }

  /** The number of distinct keys, which is also the number of payments or refunds created. */
  public int distinctKeyCount(String target) {
    return (int) requests(target).stream().map(Request::key).distinct().count();
  }

  /** The sum of the order's refunds, in which each key counts once. */
  public long refundedMinor(String orderId) {
    Map<String, Integer> amounts = new HashMap<>();
    for (Request refund : requests(refundsOf(orderId))) {
      amounts.putIfAbsent(refund.key(), refund.json().getInt("amountMinor"));
    }
    return amounts.values().stream().mapToLong(Integer::longValue).sum();
  }

  /** Sends the webhook that reports the order's last payment as settled. */
  public Answer settle(String orderId, WebhookSender sender) {
    Request request = lastRequest(orderId);
    JsonObject json = request.json();
    String id = request.createdId();
    Settlement payment =
        new Settlement(
            sender.provider(), id, orderId, json.getInt("amountMinor"), json.getString("currency"));
    return sender.deliver("evt-" + id, payment.asCallback()).send();
  }

  private TargetState state(String target) {
    return targets.computeIfAbsent(target, absent -> new TargetState());
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Request request =
        new Request(exchange.getRequestURI().getPath(), exchange.getRequestHeaders(), body);
    TargetState state = state(request.target());
    state.requests.add(request);
    Responder scripted = state.script.poll();
    if (scripted != null) {
      scripted.respond(request, exchange);
    } else if (!request.isCaptureOrCancellation() && failuresToInject.tryAcquire()) {
      failures.incrementAndGet();
      send(exchange, 500, "");
    } else {
      defaultResponder.respond(request, exchange);
    }
  }

  private static void accept(Request request, HttpExchange exchange) throws IOException {
    if (request.isCaptureOrCancellation()) {
      JsonObject result =
          Json.createObjectBuilder(request.json())
              .add("providerRef", request.target())
              .add("status", request.json().getInt("amountMinor", 0) == 1 ? "failed" : "done")
              .build();
      send(exchange, 200, result.toString());
    } else {
      send(exchange, 201, createdBody(request));
    }
  }

  /** The body has a field that the protocol does not know, which Justonce must ignore. */
  private static String createdBody(Request request) {
    return """
        {"id":"%1$s","url":"https://pay.example/%1$s","status":"done","more":"no"}"""
        .formatted(request.createdId());
  }

  /** Sends a complete response and closes the exchange. */
  public static void send(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private void sendHalf(Request request, HttpExchange exchange, int stallSeconds)
      throws IOException {
    byte[] bytes = createdBody(request).getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(201, bytes.length);
      exchange.getResponseBody().write(bytes, 0, bytes.length / 2);
      exchange.getResponseBody().flush();
      awaitRelease(request.target(), stallSeconds);
    }
  }

  private void awaitRelease(String target, int maxSeconds) {
    TargetState state = state(target);
    state.heldRequests.incrementAndGet();
    try {
      state.release.await(maxSeconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      state.heldRequests.decrementAndGet();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
