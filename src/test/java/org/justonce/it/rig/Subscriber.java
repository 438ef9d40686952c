package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;

/** A tenant of its own, which has its events sent to endpoints. */
public final class Subscriber implements AutoCloseable {

  public static final String ENDPOINTS = "/api/v1/webhook-endpoints";

  public final String tenant = "shop-" + UUID.randomUUID();
  public final Api api;

  public Subscriber(Site site) {
    String key = UUID.randomUUID().toString();
    ApiKeys.add(site.rows(), key, tenant, "orders,payments");
    api = site.as(key);
  }

  public Call create(String url) {
    return api.post(ENDPOINTS, "{\"url\":\"" + url + "\"}");
  }

  /** Makes an endpoint for all events, and returns its id. */
  public String subscribe(Receiver receiver) {
    Answer made = create(receiver.url()).send();
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    return made.json().getString("id");
  }

  public static Call patch(Api caller, String path, String json) {
    return caller
        .call("PATCH", path, json.getBytes(UTF_8))
        .header("Content-Type", "application/json");
  }

  /** The items of a list below the endpoints. */
  public List<JsonObject> list(String path) {
    return api.get(ENDPOINTS + path)
        .send()
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class);
  }

  public JsonObject read(String id) {
    return api.get(ENDPOINTS + "/" + id).send().json();
  }

  /** Until the server has recorded that all was taken. */
  public void awaitNothingWaits(String id) {
    await().until(() -> read(id).isNull("oldestWaitingSince"));
  }

  /** Deletes its endpoints, so that the shared server does not go on trying. */
  @Override
  public void close() {
    list("").forEach(one -> api.call("DELETE", ENDPOINTS + "/" + one.getString("id"), null).send());
  }
}
