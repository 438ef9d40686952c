package org.justonce.it.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestBed;
import org.justonce.node.http.WebhookSignature;

/** Tests the manual's example webhook receivers against a real server. */
@Tag("proof")
@Tag("not-per-server")
class ReceiverExamplesIT {

  private final int port = Ports.free();
  private final String url = "http://127.0.0.1:" + port + "/";
  private final Site app;

  ReceiverExamplesIT(TestBed bed) {
    this.app = bed.onPostgres();
  }

  @ParameterizedTest
  @CsvSource({
    "java, ReceiveWebhooks.java",
    "node, receive-webhooks.mjs",
    "python3, receive_webhooks.py"
  })
  void acceptsSignedEventsAndRejectsForgedAndStaleOnes(
      String program, String example, @TempDir Path folder) throws Exception {
    Path output = folder.resolve("printed");
    try (Subscriber shop = new Subscriber(app)) {
      JsonObject endpoint = shop.endpointRequest(url).send().json();
      String secret = endpoint.getString("secret");
      shop.api.post(Subscriber.ENDPOINTS + "/" + endpoint.getString("id") + "/rotation").send();
      Process receiver = start(program, example, secret, output);
      try {
        await().ignoreExceptions().until(() -> postForgedBody(Map.of()) == 401);
        long now = Instant.now().getEpochSecond();
        assertThat(postForgedBody(signedHeaders(secret, now, "another body"))).isEqualTo(401);
        assertThat(postForgedBody(signedHeaders(secret, now - 3600, "forged"))).isEqualTo(401);
        String order = shop.api.newOrder();
        shop.awaitAllDelivered(endpoint.getString("id"));
        assertThat(output).content().contains(order, "order.placed").doesNotContain("forged");
        assertThat(postForgedBody(signedHeaders(secret, now, "forged"))).isEqualTo(204);
      } finally {
        ProcessEnd.kill(receiver);
      }
    }
  }

  private Process start(String program, String example, String secret, Path output) {
    String command =
        program.equals("java")
            ? Path.of(System.getProperty("java.home"), "bin", "java").toString()
            : program;
    ProcessBuilder builder =
        new ProcessBuilder(command, "src/docs/examples/" + example, String.valueOf(port))
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("WEBHOOK_SECRET", secret);
    try {
      return builder.start();
    } catch (IOException e) {
      return Assumptions.abort("no " + program + " here");
    }
  }

  private static Map<String, String> signedHeaders(String secret, long epochSeconds, String body) {
    byte[] key = Base64.getDecoder().decode(secret.substring("whsec_".length()));
    String timestamp = String.valueOf(epochSeconds);
    return Map.of(
        "webhook-id",
        "a",
        "webhook-timestamp",
        timestamp,
        "webhook-signature",
        WebhookSignature.compute(key, "a", timestamp, body.getBytes(UTF_8)));
  }

  private int postForgedBody(Map<String, String> headers) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(HttpRequest.BodyPublishers.ofString("forged"));
    headers.forEach(request::header);
    return HttpClient.newHttpClient()
        .send(request.build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
