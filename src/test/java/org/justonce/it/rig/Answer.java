package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.justonce.fixture.JsonText;

/** An answer of the API. */
public record Answer(HttpResponse<byte[]> response) {

  public int status() {
    return response.statusCode();
  }

  /** Fails, showing the body, unless the response has this status. */
  public Answer assertStatus(int expected) {
    assertThat(status()).as(text()).isEqualTo(expected);
    return this;
  }

  public byte[] body() {
    return response.body();
  }

  public String text() {
    return new String(body(), StandardCharsets.UTF_8);
  }

  public JsonObject json() {
    return JsonText.object(text());
  }

  /** The entries on this page of a list. */
  public List<JsonObject> items() {
    return json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  public JsonArray jsonArray() {
    try (var reader = Json.createReader(new StringReader(text()))) {
      return reader.readArray();
    }
  }

  public Optional<String> header(String name) {
    return response.headers().firstValue(name);
  }

  public List<String> headers(String name) {
    return response.headers().allValues(name);
  }

  public boolean isReplay() {
    return headers("Idempotent-Replayed").equals(List.of("true"));
  }

  /** The code of a problem; empty when the answer is none. */
  public String code() {
    return header("Content-Type").orElse("").startsWith("application/problem+json")
        ? json().getString("code")
        : "";
  }

  /** Status and code, for messages and comparisons: {@code 409 order-state-conflict}. */
  public String summary() {
    return (status() + " " + code()).strip();
  }

  /** The id of the order in the answer. */
  public String orderId() {
    return json().getString("id");
  }
}
