package org.justonce.demo.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Sends webhooks to Justonce, signed according to Standard Webhooks 1.0. */
public final class WebhookSender {

  private static final String ALGORITHM = "HmacSHA256";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI target;
  private final SecretKeySpec key;

  /** The secret is {@code whsec_} and the key in base64. */
  public WebhookSender(URI justonce, String secret) {
    this.target = justonce.resolve("/api/v1/webhooks/" + TestProvider.NAME);
    this.key =
        new SecretKeySpec(
            Base64.getDecoder().decode(secret.replaceFirst("^whsec_", "")), ALGORITHM);
  }

  /**
   * Makes the deliveries that are due, in the order of the events, and stops at the first failure.
   * The caller holds the payment's lock, so a lookup cannot overtake the webhook.
   */
  void deliverDue(Payment payment) {
    for (Event event : payment.events()) {
      while (event.isDeliveryDue()) {
        if (!deliver(event)) {
          return;
        }
      }
    }
  }

  /** Returns the signed request that delivers a webhook now. */
  public HttpRequest request(String id, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(target)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body));
    signatureHeaders(id, Instant.now(), body).forEach(request::header);
    return request.build();
  }

  private boolean deliver(Event event) {
    HttpRequest request = request(event.id(), event.body().toString());
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      String result = response.statusCode() + " " + response.body();
      if (response.statusCode() / 100 == 2) {
        event.recordDelivery(result);
        return true;
      }
      event.recordFailure(result);
    } catch (ConnectException e) {
      event.recordFailure("no server listens at " + target);
    } catch (IOException e) {
      event.recordFailure(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  Map<String, String> signatureHeaders(String id, Instant sentAt, String body) {
    String timestamp = String.valueOf(sentAt.getEpochSecond());
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      byte[] signature = mac.doFinal((id + "." + timestamp + "." + body).getBytes(UTF_8));
      return Map.of(
          "webhook-id", id,
          "webhook-timestamp", timestamp,
          "webhook-signature", "v1," + Base64.getEncoder().encodeToString(signature));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
