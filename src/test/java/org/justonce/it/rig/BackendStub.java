package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.justonce.fixture.Ports;
import org.justonce.fixture.UncheckedIo;

/**
 * A stub of a service at {@code /api} behind the gateway, Justonce's idempotent reverse proxy. It
 * records each request, and responds as the header {@code X-Do} says (default: "status 201"). Its
 * login check {@code /me} takes tokens of the form {@code <user>.<anything>}.
 */
public final class BackendStub implements AutoCloseable {

  public record Request(String method, String target, Headers headers, String body) {
    public String header(String name) {
      return headers.getFirst(name);
    }
  }

  /** A non-ASCII user name, with one char for each of its UTF-8 bytes. */
  public static final String NAME_IN_UTF_8 = "\u00e6\u009d\u008e";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private final Queue<Request> loginChecks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requestCounter = new AtomicInteger();
  private final Map<String, CompletableFuture<Void>> releaseSignals = new ConcurrentHashMap<>();

  public BackendStub() {
    server =
        UncheckedIo.get(
            () ->
                HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()), 128));
    server.createContext("/api", this::serve);
    server.createContext("/me", this::checkLogin);
    server.setExecutor(threads);
    server.start();
  }

  public String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  /** The requests with this text in their path. */
  public List<Request> requests(String id) {
    return requests.stream().filter(request -> request.target().contains(id)).toList();
  }

  /** The login checks for the requests with this text in their path. */
  public List<Request> loginChecks(String id) {
    return loginChecks.stream()
        .filter(request -> request.header("X-Original-URI").contains(id))
        .toList();
  }

  /** Releases the requests that are held by an instruction such as {@code wait <id>}. */
  public void release(String id) {
    releaseSignal(id).complete(null);
  }

  private CompletableFuture<Void> releaseSignal(String id) {
    return releaseSignals.computeIfAbsent(id, any -> new CompletableFuture<>());
  }

  private static Request read(HttpExchange exchange) throws IOException {
    return new Request(
        exchange.getRequestMethod(),
        exchange.getRequestURI().toString(),
        exchange.getRequestHeaders(),
        new String(exchange.getRequestBody().readAllBytes(), UTF_8));
  }

  private void serve(HttpExchange exchange) throws IOException {
    Request request = read(exchange);
    requests.add(request);
    String[] instruction =
        Objects.requireNonNullElse(request.header("X-Do"), "status 201").split(" ", 2);
    int number = requestCounter.incrementAndGet();
    Headers headers = exchange.getResponseHeaders();
    headers.add("Content-Type", "application/x-booking");
    headers.add("Location", url("/api/bookings/" + number));
    headers.add("ETag", "\"" + number + "\"");
    headers.add("X-Booking", String.valueOf(number));
    headers.add("Set-Cookie", "a=1");
    headers.add("Set-Cookie", "b=2");
    headers.add("Set-Cookie", "justonce-console=forged");
    headers.add("Not A Name", "which no server sends on");
    headers.add("Keep-Alive", "timeout=77");
    byte[] body = {(byte) 0xff, 0, (byte) number, (byte) (number >> 8)};
    switch (instruction[0]) {
      case "wait" -> {
        releaseSignal(instruction[1]).join();
        respond(exchange, 201, body);
      }
      case "stream" -> {
        exchange.sendResponseHeaders(201, 0);
        exchange.getResponseBody().write(new byte[Integer.parseInt(instruction[1])]);
        exchange.close();
      }
      case "cut" -> {
        exchange.sendResponseHeaders(201, body.length + 1L);
        exchange.getResponseBody().write(body);
        exchange.getResponseBody().flush();
        throw new IOException("closes the connection");
      }
      case "events", "broken-events", "json", "broken-json", "sized", "broken-sized", "late" -> {
        boolean isLate = instruction[0].equals("late");
        byte[] first = "data: 1\n\n".getBytes(UTF_8);
        headers.set(
            "Content-Type",
            instruction[0].endsWith("events") ? "text/event-stream" : "application/json");
        exchange.sendResponseHeaders(200, instruction[0].endsWith("sized") ? 2L * first.length : 0);
        exchange.getResponseBody().write(isLate ? new byte[0] : first);
        exchange.getResponseBody().flush();
        releaseSignal(instruction[1]).join();
        if (instruction[0].startsWith("broken")) {
          throw new IOException("closes the connection");
        }
        exchange.getResponseBody().write("data: 2\n\n".getBytes(UTF_8));
        exchange.close();
      }
      case "drop" -> throw new IOException("closes the connection");
      default -> respond(exchange, Integer.parseInt(instruction[1]), body);
    }
  }

  private void checkLogin(HttpExchange exchange) throws IOException {
    Request request = read(exchange);
    loginChecks.add(request);
    String user =
        Objects.toString(request.header("Authorization"), "nobody").replaceAll("Bearer |\\..*", "");
    if (Set.of("alice", "bob").contains(user)) {
      exchange.getResponseHeaders().add("X-User", user);
    }
    if (user.equals("li")) {
      exchange.getResponseHeaders().add("X-User", NAME_IN_UTF_8);
    }
    exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer realm=\"shop\"");
    int status =
        switch (user) {
          case "alice", "bob", "li", "nameless" -> 200;
          case "broken" -> 500;
          case "elsewhere" -> 302;
          default -> 401;
        };
    respond(exchange, status, "of the login check".getBytes(UTF_8));
  }

  private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
    if (exchange.getRequestMethod().equals("HEAD") || status == 204) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
    exchange.close();
  }

  @Override
  public void close() {
    releaseSignals.keySet().forEach(this::release);
    server.stop(0);
    threads.shutdownNow();
  }
}
