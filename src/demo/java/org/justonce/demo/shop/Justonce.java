package org.justonce.demo.shop;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.net.http.HttpRequest;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.client.Problem;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.Jsons;

/** Calls Justonce's API. The client retries each call under its idempotency key. */
public record Justonce(URI address, String apiKey) {

  private static final JustonceClient CLIENT = JustonceClient.create();

  JsonObject get(String path) {
    return result(CLIENT.send(request(path).build()));
  }

  JsonObject send(String method, String path, JsonObjectBuilder body, String idempotencyKey) {
    HttpRequest.BodyPublisher json = HttpRequest.BodyPublishers.ofString(body.build().toString());
    return result(CLIENT.send(request(path).method(method, json).build(), idempotencyKey));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(address.resolve("/api/v1" + path))
        .header("Authorization", "Bearer " + apiKey)
        .header("Content-Type", "application/json");
  }

  private JsonObject result(Outcome outcome) {
    return switch (outcome.kind()) {
      case DONE -> Jsons.parse(outcome.text());
      case REFUSED ->
          throw new HttpError(409, outcome.problem().map(Problem::detail).orElseGet(outcome::text));
      case NOT_DONE, UNKNOWN ->
          throw new HttpError(
              503, "Is Justonce running at " + address + "? It is safe to reload this page.");
    };
  }
}
