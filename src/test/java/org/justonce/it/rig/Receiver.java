package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.Ports;

/** A stub of a shop's webhook endpoint on loopback, which records each request. */
public final class Receiver implements AutoCloseable {

  public record Request(String path, Headers headers, String body, Instant arrivedAt) {

    public String header(String name) {
      return headers.getFirst(name);
    }

    public String id() {
      return header("webhook-id");
    }

    public JsonObject event() {
      return JsonText.object(body);
    }

    /** The id of the event's order, or an empty string for a test event. */
    public String orderId() {
      return event().getJsonObject("data").getString("orderId", "");
    }

    /** The event's sequence number and type, such as {@code 2 order.paid}. */
    public String eventSummary() {
      return event().getInt("sequence") + " " + event().getString("type");
    }
  }

  /** Responds to a request. The receiver closes the exchange afterwards. */
  public interface Responder {
    void respond(Request request, HttpExchange exchange) throws IOException, InterruptedException;
  }

  private final int port = Ports.free();
  private final Optional<SSLContext> tls;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private volatile Responder responder = responding(204, "");
  private HttpServer server;

  /** Starts a receiver that accepts every request, over plain HTTP. */
  public Receiver() {
    this(Optional.empty());
  }

  public Receiver(Optional<SSLContext> tls) {
    this.tls = tls;
    start();
  }

  public static Responder responding(int status, String text) {
    return (request, exchange) -> {
      byte[] body = text.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    };
  }

  public static Responder neverResponding() {
    return (request, exchange) -> new CountDownLatch(1).await();
  }

  public void setResponder(Responder newResponder) {
    responder = newResponder;
  }

  /** Starts listening, also after {@link #stop}. */
  public synchronized void start() {
    try {
      InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      server =
          tls.isPresent() ? HttpsServer.create(address, 1024) : HttpServer.create(address, 1024);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    tls.ifPresent(
        context -> ((HttpsServer) server).setHttpsConfigurator(new HttpsConfigurator(context)));
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  /** Drops its connections and refuses new ones. */
  public synchronized void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Request request =
          new Request(
              exchange.getRequestURI().toString(),
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8),
              Instant.now());
      requests.add(request);
      responder.respond(request, exchange);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public int port() {
    return port;
  }

  public String url() {
    return "http://127.0.0.1:" + port + "/events";
  }

  /** All requests in the order of their arrival. */
  public List<Request> requests() {
    return List.copyOf(requests);
  }

  /** The {@link Request#eventSummary} of each request about the order, including duplicates. */
  public List<String> eventSummaries(String orderId) {
    return requests.stream()
        .filter(request -> request.orderId().equals(orderId))
        .map(Request::eventSummary)
        .toList();
  }

  @Override
  public void close() {
    stop();
    threads.shutdownNow();
  }
}
