package org.justonce.demo.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.justonce.client.JustonceClient.newKey;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/** Ships an order when Justonce's signed webhook says that it is paid. A parcel is a file here. */
record Shipping(String secret, Path folder) {

  /** Registers the webhook's URL. If it is registered already, it gets a new secret instead. */
  static Shipping subscribe(Justonce justonce, String url, Path folder) {
    for (JsonObject endpoint : Jsons.objects(justonce.get("/webhook-endpoints"), "items")) {
      if (endpoint.getString("url").equals(url)) {
        String path = "/webhook-endpoints/" + endpoint.getString("id");
        JsonObject rotated =
            justonce.send(
                "POST", path + "/rotation", Jsons.object().add("overlap", "PT0S"), newKey());
        justonce.send("PATCH", path, Jsons.object().add("enabled", true), newKey());
        return new Shipping(rotated.getString("secret"), folder);
      }
    }
    var endpoint = Jsons.object().add("url", url).add("events", Jsons.array(List.of("order.paid")));
    return new Shipping(
        justonce.send("POST", "/webhook-endpoints", endpoint, newKey()).getString("secret"),
        folder);
  }

  Reply receive(Request webhook) throws IOException {
    if (!isSigned(webhook)) {
      return Reply.text(401, "The signature is wrong or too old.");
    }
    JsonObject event = Jsons.parse(webhook.body());
    JsonObject order = event.getJsonObject("data");
    if (!event.getString("type").equals("order.paid")
        || Jsons.number(order, "refundedMinor") + Jsons.number(order, "disputedMinor") > 0) {
      return Reply.text(200, "Nothing to ship.");
    }
    try {
      // An event can arrive twice, with the same id. A real shop stores the id under a unique
      // index, in the transaction that creates the shipment.
      Path parcels = Files.createDirectories(folder.resolve(order.getString("orderId")));
      Files.createFile(parcels.resolve(event.getString("id")));
      return Reply.text(200, "Shipped.");
    } catch (FileAlreadyExistsException e) {
      return Reply.text(200, "Shipped before.");
    }
  }

  int parcelsOf(String orderId) {
    String[] parcels = folder.resolve(orderId).toFile().list();
    return parcels == null ? 0 : parcels.length;
  }

  /** Verifies a signature of Standard Webhooks 1.0, which is at most five minutes old. */
  private boolean isSigned(Request webhook) {
    String sentAt = webhook.header("webhook-timestamp").orElse("");
    String content = webhook.header("webhook-id").orElse("") + "." + sentAt + "." + webhook.body();
    byte[] expected = ("v1," + sign(content)).getBytes(UTF_8);
    return Stream.of(webhook.header("webhook-signature").orElse("").split(" "))
            .anyMatch(signature -> MessageDigest.isEqual(signature.getBytes(UTF_8), expected))
        && Math.abs(Instant.now().getEpochSecond() - Long.parseLong(sentAt)) <= 300;
  }

  private String sign(String content) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(
          new SecretKeySpec(
              Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
      return Base64.getEncoder().encodeToString(mac.doFinal(content.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
