package org.justonce.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP server that handles each request with a script's next step. The last step repeats. */
public final class ScriptedServer implements AutoCloseable {

  public record ReceivedRequest(String method, URI uri, Headers headers, String body) {
    public String key() {
      return headers.getFirst("Idempotency-Key");
    }
  }

  /** Handles one request. */
  public interface Step {
    void respond(ReceivedRequest request, HttpExchange exchange)
        throws IOException, InterruptedException;

    default Step with(String header, String value) {
      return (request, exchange) -> {
        exchange.getResponseHeaders().set(header, value);
        respond(request, exchange);
      };
    }

    default Step replayed() {
      return with("Idempotent-Replayed", "true");
    }
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<ReceivedRequest> receivedRequests = new ArrayList<>();
  private final HttpServer server;
  private List<Step> steps;

  public ScriptedServer() {
    this(0, hangUp());
  }

  public ScriptedServer(int port, Step... script) {
    steps = List.of(script);
    try {
      server =
          HttpServer.create(
              new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  /** Forgets the received requests, and starts a new script. */
  public synchronized void setScript(Step... script) {
    steps = List.of(script);
    receivedRequests.clear();
  }

  public synchronized List<ReceivedRequest> receivedRequests() {
    return List.copyOf(receivedRequests);
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      ReceivedRequest request =
          new ReceivedRequest(
              exchange.getRequestMethod(),
              exchange.getRequestURI(),
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      stepFor(request).respond(request, exchange);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Step stepFor(ReceivedRequest request) {
    receivedRequests.add(request);
    return steps.get(Math.min(receivedRequests.size(), steps.size()) - 1);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  public static Step respond(int status, String type, String body) {
    return (request, exchange) -> {
      byte[] bytes = body.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    };
  }

  public static Step created() {
    return respond(201, "application/json", "{\"id\":\"o-1\"}");
  }

  public static Step problem(int status, String code, boolean retryable, String keyAction) {
    return respond(
        status,
        "application/problem+json",
        "{\"code\":\"%s\",\"retryable\":%b,\"keyAction\":\"%s\"}"
            .formatted(code, retryable, keyAction));
  }

  public static Step overloaded() {
    return problem(503, "overloaded", true, "reuse");
  }

  /** A proxy's error page. */
  public static Step errorPage(int status) {
    return respond(status, "text/html", "<html><h1>Sorry</h1></html>");
  }

  /** Closes the connection without a response. */
  public static Step hangUp() {
    return (request, exchange) -> exchange.close();
  }

  /** Sends no response until the server is closed. */
  public static Step neverRespond() {
    return (request, exchange) -> new CountDownLatch(1).await();
  }

  /** Sends the headers and a part of the body, then goes on with the other step. */
  public static Step partialResponse(Step then) {
    return (request, exchange) -> {
      exchange.sendResponseHeaders(201, 100);
      exchange.getResponseBody().write('{');
      exchange.getResponseBody().flush();
      then.respond(request, exchange);
    };
  }
}
