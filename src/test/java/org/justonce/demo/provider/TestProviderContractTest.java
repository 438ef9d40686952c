package org.justonce.demo.provider;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Receiver;
import org.justonce.node.LoopbackListeners;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.provider.CheckoutRequest;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderProtocol;
import org.justonce.provider.ProviderProtocolContract;
import org.justonce.provider.generic.GenericProtocol;

/** Runs the provider contract against the test provider, over HTTP and with the generic adapter. */
class TestProviderContractTest extends ProviderProtocolContract {

  private static final String SECRET = "whsec_YS1zZWNyZXQtb2YtdGhlLWNvbnRyYWN0LXRlc3Rz";

  @AutoClose private final TestProviderFixture fixture;
  private final List<String> sentBodies = new ArrayList<>();
  private int takenWebhooks;

  TestProviderContractTest(@TempDir Path folder) {
    fixture = new TestProviderFixture(folder);
  }

  @Override
  protected ProviderProtocol protocol(ProviderHttp http) {
    return new GenericProtocol(new LoopbackListeners(), http);
  }

  @Override
  protected Map<String, String> settings() {
    return Map.of("url", "http://127.0.0.1:1", "lookups", "true", "webhook-secrets", SECRET);
  }

  @Override
  protected OutboundResponse serve(OutboundRequest request) {
    sentBodies.add(request.body());
    Call call = fixture.call(request.method(), request.uri().getRawPath(), request.body());
    request.headers().forEach(call::header);
    Answer response = call.send();
    return new OutboundResponse(response.status(), Map.of(), response.body());
  }

  @Override
  protected String rejectionBody() {
    return "The body must be a JSON object.";
  }

  @Override
  protected String pay(String pageId) {
    fixture.submit(pageId, "action=pay").assertStatus(303);
    return pageId;
  }

  @Override
  protected List<JsonObject> takeEvents() {
    List<Receiver.Request> all = fixture.webhooks();
    List<Receiver.Request> untaken = all.subList(takenWebhooks, all.size());
    takenWebhooks = all.size();
    return untaken.stream()
        .map(webhook -> Json.createObjectBuilder(webhook.event()).add("id", webhook.id()).build())
        .toList();
  }

  @Override
  protected SignedWebhook sign(JsonObject event, Instant at) {
    WebhookSender signer = new WebhookSender(URI.create(fixture.justonce.url()), SECRET);
    String body = event.toString();
    return new SignedWebhook(signer.signatureHeaders(event.getString("id"), at, body), body);
  }

  @Test
  void thePageShowsTheOrdersReferenceAlthoughTheBodyIsSentUnchanged() {
    String body = "{\"orderId\":\"order-1\",\"amountMinor\":1300,\"currency\":\"EUR\"}";
    Instant now = Instant.now();
    CheckoutRequest request = new CheckoutRequest("key", body, now, "Nº 1+1 <b>50%", now, "here");

    String paymentId = resultOf(provider().open(request)).id();

    assertThat(sentBodies).containsExactly(body);
    assertThat(fixture.get("/pay/" + paymentId).text())
        .contains("<h1>Order Nº 1+1 &lt;b&gt;50%</h1>", "13.00 EUR");
  }
}
