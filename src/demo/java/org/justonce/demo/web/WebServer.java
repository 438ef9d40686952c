package org.justonce.demo.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP server on the loopback address, which passes each request to the handler of its route.
 */
public final class WebServer implements AutoCloseable {

  /** Responds to the requests of one route. It may throw an {@link HttpError}. */
  public interface Handler {
    Reply handle(Request request) throws IOException;
  }

  private record Route(Pattern methodAndPath, Handler handler) {}

  private final List<Route> routes = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private BiFunction<Integer, String, Reply> errorReply = Reply::text;

  /**
   * Takes the port, or any free one for 0. Requests wait until {@link #start} is called.
   *
   * @throws java.net.BindException if the port is taken
   */
  public WebServer(int port) throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
    server.setExecutor(threads);
    server.createContext("/", this::respond);
  }

  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Adds a route, such as {@code GET /orders/{id}}. */
  public void on(String methodAndPath, Handler handler) {
    routes.add(new Route(Pattern.compile(methodAndPath.replace("{id}", "([^/]+)")), handler));
  }

  /** Replaces the plain text with which an error's status and message are sent. */
  public void showErrorsWith(BiFunction<Integer, String, Reply> errorPage) {
    errorReply = errorPage;
  }

  public void start() {
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      Reply reply = replyTo(exchange);
      reply.headers().forEach(exchange.getResponseHeaders()::set);
      byte[] body = reply.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(reply.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Reply replyTo(HttpExchange exchange) {
    URI uri = exchange.getRequestURI();
    String methodAndPath = exchange.getRequestMethod() + " " + uri.getRawPath();
    try {
      for (Route route : routes) {
        Matcher match = route.methodAndPath().matcher(methodAndPath);
        if (match.matches()) {
          Request request =
              new Request(
                  match.groupCount() == 0 ? "" : match.group(1),
                  Objects.requireNonNullElse(uri.getRawQuery(), ""),
                  exchange.getRequestHeaders(),
                  new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          return route.handler().handle(request);
        }
      }
      return errorReply.apply(404, "There is nothing at " + methodAndPath + ".");
    } catch (HttpError e) {
      return errorReply.apply(e.status(), e.getMessage());
    } catch (IOException | RuntimeException e) {
      return errorReply.apply(500, methodAndPath + " has failed: " + e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
