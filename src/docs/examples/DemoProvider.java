import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A payment provider to play with: one payment or refund for each Idempotency-Key, also when restarted. Whoever
 * opens a payment's link has paid it, and the shop is called back; with {@code ?silent} after the link it is not.
 * With {@code "capture":"manual"} the money is only held, until the shop captures or cancels the payment.
 */
public class DemoProvider {

  private static final int PORT =
      Integer.parseInt(System.getenv().getOrDefault("DEMO_PROVIDER_PORT", "9090"));
  private static final URI CALLBACK =
      URI.create(
          "http://127.0.0.1:%s/api/v1/webhooks/demo"
              .formatted(System.getenv().getOrDefault("JUSTONCE_HTTP_PORT", "9080")));

  /** That of the development server; elsewhere a secret of your own. */
  private static final String SECRET =
      System.getenv()
          .getOrDefault("WEBHOOK_SECRET", "whsec_anVzdG9uY2UtZGV2ZWxvcG1lbnQtc2VjcmV0LTE=");

  private static final Map<String, String> ORDERS = new ConcurrentHashMap<>();

  /** How payments have ended: paid or cancelled. */
  private static final Map<String, String> ENDS = new ConcurrentHashMap<>();

  /** Until when held money can be captured. */
  private static final Map<String, Instant> HOLDS = new ConcurrentHashMap<>();

  private static final Map<String, String> CAPTURES = new ConcurrentHashMap<>();

  private static final Map<String, String> REFUNDS = new ConcurrentHashMap<>();

  public static void main(String[] args) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT);
    HttpServer server = HttpServer.create(address, 0);
    server.createContext("/payments", DemoProvider::open);
    server.createContext("/payments/", DemoProvider::lookUp);
    server.createContext("/refunds", DemoProvider::refund);
    server.createContext("/pay/", DemoProvider::settle);
    server.start();
    System.out.println("listening on http://127.0.0.1:" + PORT);
  }

  private static void open(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    String payment = "demo-" + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    System.out.println(payment + " for " + key + ": " + request);
    ORDERS.put(payment, request);
    answer(
        exchange,
        201,
        """
        {"id":"%1$s","url":"http://127.0.0.1:%2$d/pay/%1$s"}"""
            .formatted(payment, PORT));
  }

  /** Once for each key, like a payment. */
  private static void refund(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    String refund = "refund-" + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    System.out.println(refund + " for " + key + ": " + request);
    REFUNDS.put(refund, "{\"id\":\"" + refund + "\",\"status\":\"done\"," + request.strip().substring(1));
    answer(exchange, 201, REFUNDS.get(refund));
  }

  /** The optional calls: a payment, its capture, its cancellation and its refunds. */
  private static void lookUp(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String payment = path.split("/", -1)[2];
    String reference = "\"providerRef\":\"" + payment + "\"";
    if (path.endsWith("/refunds")) {
      var own = REFUNDS.values().stream().filter(refund -> refund.contains(reference)).toList();
      answer(exchange, 200, "{\"items\":[" + String.join(",", own) + "]}");
    } else if (path.endsWith("/capture")) {
      capture(exchange, payment);
    } else if (path.endsWith("/cancel") && CAPTURES.containsKey(payment)) {
      answer(exchange, 409, "this payment was captured\n");
    } else if (ORDERS.containsKey(payment)) {
      if (path.endsWith("/cancel")) {
        ENDS.putIfAbsent(payment, "cancelled");
      }
      String money = CAPTURES.getOrDefault(payment, ORDERS.get(payment));
      answer(exchange, 200, "{\"status\":\"" + status(payment) + "\"," + fields(payment, money));
    } else {
      // opened before a restart: its link no longer works
      answer(exchange, 200, "{\"status\":\"expired\"}");
    }
  }

  /** Once for each payment: a repeat gets the first result. The rest of the hold is released. */
  private static void capture(HttpExchange exchange, String payment) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (status(payment).equals("authorized") && amount(request) <= amount(ORDERS.get(payment))) {
      System.out.println(payment + " is captured: " + request);
      CAPTURES.put(payment, request);
      ENDS.put(payment, "paid");
    }
    if (CAPTURES.containsKey(payment)) {
      answer(exchange, 200, "{\"status\":\"done\"," + fields(payment, CAPTURES.get(payment)));
    } else {
      answer(exchange, ORDERS.containsKey(payment) ? 409 : 404, "this amount is not held\n");
    }
  }

  private static String status(String payment) {
    Instant deadline = HOLDS.get(payment);
    if (deadline == null || ENDS.containsKey(payment)) {
      return ENDS.getOrDefault(payment, "open");
    }
    return Instant.now().isBefore(deadline) ? "authorized" : "expired";
  }

  /** The reference, the deadline of a hold, and the fields of a request with its closing brace. */
  private static String fields(String payment, String request) {
    String deadline = HOLDS.containsKey(payment) ? "\"captureBefore\":\"" + HOLDS.get(payment) + "\"," : "";
    return "\"providerRef\":\"" + payment + "\"," + deadline + request.strip().substring(1);
  }

  private static long amount(String request) {
    return Long.parseLong(request.replaceAll("(?s).*\"amountMinor\"\\s*:\\s*(\\d+).*", "$1"));
  }

  /** The same event with the same id each time, as providers do until they get an answer. */
  private static void settle(HttpExchange exchange) throws IOException {
    String payment = exchange.getRequestURI().getPath().substring("/pay/".length());
    String order = ORDERS.get(payment);
    if (order == null) {
      answer(exchange, 404, "no such payment since this provider was started\n");
      return;
    }
    if (status(payment).matches("cancelled|expired")) {
      answer(exchange, 410, "this payment was " + status(payment) + "\n");
      return;
    }
    boolean isManual = order.matches("(?s).*\"capture\"\\s*:\\s*\"manual\".*");
    if (isManual) {
      HOLDS.putIfAbsent(payment, Instant.now().plus(Duration.ofDays(7)));
    } else {
      ENDS.put(payment, "paid");
    }
    String result = isManual ? "held" : "paid";
    if ("silent".equals(exchange.getRequestURI().getQuery())) {
      answer(exchange, 200, result + ", and the shop was not told\n");
      return;
    }
    String event =
        """
        {"type":"payment.%s","timestamp":"2026-01-01T00:00:00Z","data":{%s}"""
            .formatted(isManual ? "authorized" : "settled", fields(payment, order));
    String told = callBack("evt-" + payment, event);
    System.out.println(payment + " is " + result + ", the shop says " + told);
    answer(exchange, 200, told + "\n");
  }

  /** As Standard Webhooks 1.0 says. */
  private static String callBack(String id, String event) throws IOException {
    String time = String.valueOf(Instant.now().getEpochSecond());
    HttpRequest callback =
        HttpRequest.newBuilder(CALLBACK)
            .header("Content-Type", "application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", time)
            .header("webhook-signature", "v1," + sign(id + "." + time + "." + event))
            .POST(HttpRequest.BodyPublishers.ofString(event))
            .build();
    try {
      HttpResponse<String> answer =
          HttpClient.newHttpClient().send(callback, HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body();
    } catch (ConnectException e) {
      return "nothing: nobody listens at " + CALLBACK;
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private static String sign(String content) throws IOException {
    try {
      byte[] key = Base64.getDecoder().decode(SECRET.substring("whsec_".length()));
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      byte[] signature = mac.doFinal(content.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encodeToString(signature);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, body.length);
    try (exchange) {
      exchange.getResponseBody().write(body);
    }
  }
}
