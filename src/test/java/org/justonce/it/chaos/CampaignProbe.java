package org.justonce.it.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/**
 * A chaos test client that acts at a moment and on a node that the test chooses. Like the other
 * clients, it retries until it has a final response, which it records for the exactly-once audit.
 */
final class CampaignProbe {

  static final String SKU = CampaignClients.SKUS.get(0);

  private final CampaignEnvironment environment;
  private final CampaignBooks auditRecords;
  private final CampaignSender sender;

  CampaignProbe(CampaignEnvironment environment, CampaignBooks auditRecords) {
    this.environment = environment;
    this.auditRecords = auditRecords;
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    this.sender = new CampaignSender(http, environment.nodes(), auditRecords, new Random());
  }

  List<Site> nodes() {
    return environment.nodes().stream()
        .map(node -> new Site(node.server(), environment.rows()))
        .toList();
  }

  static String newKey() {
    return "probe-" + UUID.randomUUID();
  }

  /** Places an order of one unit on the node with this index, and completes with the order id. */
  CompletableFuture<String> placeOrder(int node, String key) {
    return inThread(
        () -> {
          CampaignBooks.Decided response = post(node, key, Api.ORDERS, Api.orderBody(SKU, 1));
          assertThat(response.status()).as(new String(response.body(), UTF_8)).isEqualTo(201);
          try (JsonReader json = Json.createReader(new ByteArrayInputStream(response.body()))) {
            String id = json.readObject().getString("id");
            auditRecords.orders.put(id, new CampaignBooks.Placed(id, SKU, 1));
            return id;
          }
        });
  }

  /** Reports a payment by HTTP, and completes with the status. */
  CompletableFuture<Integer> pay(int node, String key, Settlement payment) {
    CampaignBooks.Fact paymentRecord = auditRecords.fact(payment);
    return inThread(
        () -> {
          String path = Api.ORDERS + "/" + payment.orderId() + "/payments";
          int status = post(node, key, path, payment.asRequest()).status();
          if (status == 201) {
            auditRecords.reports.addClaim(payment);
            paymentRecord.applied = true;
            auditRecords.paid.add(payment.orderId());
          }
          return status;
        });
  }

  /** Reports a payment by JMS, and returns the id of the message. */
  String payByJms(Settlement payment) {
    return payByJms(environment.brokerUrl(), payment);
  }

  /** Reports a payment by JMS to the broker at this URL, and returns the id of the message. */
  String payByJms(String brokerUrl, Settlement payment) {
    String id = newKey();
    try (PaymentQueue queue = PaymentQueue.at(brokerUrl)) {
      queue.send(id, payment.asEvent());
    }
    auditRecords.deliveries.add(id);
    auditRecords.reports.addProviderReport(payment);
    auditRecords.fact(payment).kept = true; // The audit now expects the payment to be stored.
    return id;
  }

  private CampaignBooks.Decided post(int node, String key, String path, String body)
      throws InterruptedException {
    return sender.sendUntilFinal(
        new CampaignBooks.Request(key, path, body), environment.nodes().get(node));
  }

  private static <T> CompletableFuture<T> inThread(Callable<T> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.call();
          } catch (Exception e) {
            throw new CompletionException(e);
          }
        },
        task -> new Thread(task).start());
  }
}
