package org.justonce.demo;

import jakarta.json.JsonObject;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;

/** A client of the HTTP API, with the development API keys. A call that fails ends the demo. */
final class Api {

  static final String SHOP_API_KEY = "demo-key-a";
  static final String OPERATOR_API_KEY = "demo-key-ops";
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>; rel=\"next\"");

  /** The timeout is long, since the demo would count an automatic retry as an extra duplicate. */
  private final JustonceClient client =
      JustonceClient.builder().deadline(Wait.TIMEOUT).tryTimeout(Wait.TIMEOUT).build();

  private final URI server;

  private Api(URI server) {
    this.server = server;
  }

  /** Waits for a server that is still starting, and checks that it accepts the shop's API key. */
  static Api connect(URI server, Duration listenTimeout, PrintStream out) {
    ServerWait wait = new ServerWait(server, listenTimeout, PROBE_TIMEOUT, out, System::nanoTime);
    Wait.withoutTimeout(wait::isReady);
    Api api = new Api(server);
    api.requireSuccess(
        api.client.send(api.request(SHOP_API_KEY, "GET", "products", "")), "products");
    return api;
  }

  /** Sends a command of the shop under an idempotency key. */
  Response post(String path, String key, String body) {
    return requireSuccess(client.send(request(SHOP_API_KEY, "POST", path, body), key), path);
  }

  /** Sends a command of the shop under a new idempotency key. */
  Response post(String path, String body) {
    return post(path, JustonceClient.newKey(), body);
  }

  Response sendAsOperator(String method, String path, String body) {
    return requireSuccess(client.send(request(OPERATOR_API_KEY, method, path, body)), path);
  }

  /** Sends a GET request with the operator's API key. */
  JsonObject get(String path) {
    return sendAsOperator("GET", path, "").json();
  }

  /** Reads all pages of a list, as an operator. */
  List<JsonObject> list(String path) {
    List<JsonObject> items = new ArrayList<>();
    Optional<String> page = Optional.of(path);
    while (page.isPresent()) {
      Outcome outcome = client.send(request(OPERATOR_API_KEY, "GET", page.get(), ""));
      items.addAll(requireSuccess(outcome, path).items());
      page =
          outcome
              .response()
              .flatMap(response -> response.headers().firstValue("Link"))
              .map(NEXT_PAGE::matcher)
              .filter(Matcher::find)
              .map(link -> link.group(1));
    }
    return items;
  }

  private HttpRequest request(String apiKey, String method, String path, String body) {
    return HttpRequest.newBuilder(server.resolve("/api/v1/").resolve(path))
        .header("Authorization", "Bearer " + apiKey)
        .header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  private Response requireSuccess(Outcome outcome, String path) {
    int status = outcome.response().map(HttpResponse::statusCode).orElse(0);
    if (status == 401) {
      throw new DemoException(
          "Justonce at "
              + server
              + " rejects a development API key. If it is another installation, stop it and run"
              + " ./mvnw liberty:run. If the key was revoked, stop the server and delete .data/"
              + " to start afresh.");
    }
    if (outcome.kind() != Outcome.Kind.DONE) {
      throw new DemoException("The call of " + path + " failed: " + outcome + " " + outcome.text());
    }
    return new Response(status, outcome.replayed(), outcome.text());
  }
}
