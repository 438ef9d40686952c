package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;

/** A new tenant for one test, which manages its webhook endpoints through the API. */
public final class Subscriber implements AutoCloseable {

  public static final String ENDPOINTS = "/api/v1/webhook-endpoints";

  public final String tenant = "shop-" + UUID.randomUUID();
  public final Api api;

  public Subscriber(Site app) {
    String apiKey = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), apiKey, tenant, "orders,payments");
    api = app.as(apiKey);
  }

  public Call endpointRequest(String url) {
    return api.post(ENDPOINTS, "{\"url\":\"" + url + "\"}");
  }

  /** Makes an endpoint for all events, and returns its id. */
  public String subscribe(Receiver receiver) {
    return endpointRequest(receiver.url()).send().assertStatus(201).json().getString("id");
  }

  public static Call patch(Api caller, String path, String json) {
    return caller
        .call("PATCH", path, json.getBytes(UTF_8))
        .header("Content-Type", "application/json");
  }

  /** The items of the list at this path, which is relative to {@link #ENDPOINTS}. */
  public List<JsonObject> list(String path) {
    return api.get(ENDPOINTS + path).send().items();
  }

  public JsonObject read(String endpointId) {
    return api.get(ENDPOINTS + "/" + endpointId).send().json();
  }

  public void awaitAllDelivered(String endpointId) {
    await().until(() -> read(endpointId).isNull("oldestWaitingSince"));
  }

  /** Deletes the tenant's endpoints, so that the shared server stops retrying deliveries. */
  @Override
  public void close() {
    list("")
        .forEach(
            endpoint ->
                api.call("DELETE", ENDPOINTS + "/" + endpoint.getString("id"), null).send());
  }
}
