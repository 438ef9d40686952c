package org.justonce.provider.generic;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.justonce.node.LoopbackListeners;
import org.justonce.node.http.WebhookSignature;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderProtocol;
import org.justonce.provider.ProviderProtocolContract;
import org.justonce.provider.StandInHttp;

/** Runs the provider contract tests against the adapter for Justonce's own HTTP protocol. */
class GenericContractTest extends ProviderProtocolContract {

  private static final byte[] SECRET =
      "a-secret-of-the-contract-tests".getBytes(StandardCharsets.UTF_8);

  private final GenericAccount fakeProvider = new GenericAccount(PROVIDER_NAME);

  @Override
  protected ProviderProtocol protocol(ProviderHttp http) {
    return new GenericProtocol(new LoopbackListeners(), http);
  }

  @Override
  protected Map<String, String> settings() {
    return Map.of(
        "url",
        "http://127.0.0.1:1",
        "lookups",
        "true",
        "webhook-secrets",
        "whsec_" + Base64.getEncoder().encodeToString(SECRET));
  }

  @Override
  protected OutboundResponse serve(OutboundRequest request) throws IOException {
    return StandInHttp.toOutboundResponse(
        fakeProvider.serve(
            request.method(),
            request.uri().getPath(),
            request.headers().get("Idempotency-Key"),
            request.body()));
  }

  @Override
  protected String rejectionBody() {
    return "{}";
  }

  @Override
  protected String pay(String pageId) {
    return fakeProvider.pay(pageId);
  }

  @Override
  protected List<JsonObject> takeEvents() {
    return fakeProvider.takeWebhooks().stream()
        .map(event -> Json.createObjectBuilder(event.body()).add("id", event.id()).build())
        .toList();
  }

  @Override
  protected SignedWebhook sign(JsonObject event, Instant at) {
    String id = event.getString("id");
    String time = String.valueOf(at.getEpochSecond());
    String body = event.toString();
    String signature =
        WebhookSignature.compute(SECRET, id, time, body.getBytes(StandardCharsets.UTF_8));
    return new SignedWebhook(
        Map.of("webhook-id", id, "webhook-timestamp", time, "webhook-signature", signature), body);
  }
}
