package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.GatewayFixture;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests that API clients, health probes and dashboards made for the last release still work. */
@Tag("landing")
class ApiPromiseIT {

  private static final String API_FILE = "api.txt";
  private static final String METRICS_FILE = "metrics.txt";

  private final Site app;

  ApiPromiseIT(TestBed bed) {
    this.app = bed.gateway().site();
  }

  @Test
  void theOpenApiDocumentIsBackwardCompatible() {
    JsonObject document = app.as(null).get("/openapi?format=JSON").send().json();
    Promises.writeCurrent("openapi.json", List.of(document.toString()));
    PublishedApi published = PublishedApi.fromOpenApi(document);
    Promises.writeCurrent(API_FILE, published.lines());
    PublishedApi released = PublishedApi.parse(Promises.releasedLines(API_FILE));
    assertThat(released.breakingChangesIn(published)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/health, database broker schema",
    "/health/started, schema",
    "/health/ready, database broker schema",
    "/health/live, ''"
  })
  void eachHealthEndpointStillHasItsReleasedChecks(String path, String checks) {
    Answer response = app.as(null).get(path).send();
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.json().getString("status")).isEqualTo("UP");
    assertThat(response.json().getJsonArray("checks").getValuesAs(JsonObject.class))
        .extracting(check -> check.getString("name"))
        .filteredOn(name -> !name.equals("empty-liveness-checks"))
        .contains(checks.isEmpty() ? new String[0] : checks.split(" "));
  }

  /** Generates traffic first, because some metrics appear only after their first event. */
  @Test
  void everyReleasedMetricIsShownWithItsLabels() {
    generateTraffic();
    await()
        .untilAsserted(
            () ->
                assertThat(Promises.missingLines(METRICS_FILE, metrics()))
                    .filteredOn(ApiPromiseIT::isExpectedOnThisServer)
                    .as("released metrics, or labels of them, that are not shown")
                    .isEmpty());
    Promises.writeCurrent(METRICS_FILE, metrics());
  }

  /** The released metrics were recorded on Open Liberty; other servers export no quantiles. */
  private static boolean isExpectedOnThisServer(String metric) {
    return ServerKind.ofThisRun() == ServerKind.LIBERTY
        || !metric.matches("justonce_gateway_service_seconds( .*)?");
  }

  private void generateTraffic() {
    String key = UUID.randomUUID().toString();
    app.as(GatewayFixture.ACME_KEY).post("/gateway/shop/" + key, "{}").key(key).send();
    try (Receiver receiver = new Receiver();
        Subscriber subscriber = new Subscriber(app);
        PaymentQueue queue = app.queue()) {
      String endpoint = subscriber.subscribe(receiver);
      subscriber.api.order(TestArchive.sku(0), 1).key(key).send();
      subscriber.awaitAllDelivered(endpoint);
      app.awaitAllTaken(queue, key);
    }
  }

  /** Returns each metric as {@code name}, and each of its labels as {@code name label}. */
  private Set<String> metrics() {
    Set<String> metrics = new TreeSet<>();
    for (String series : Metrics.of(app).values().keySet()) {
      String[] parts = series.split("[{}]", 2);
      if (parts[0].startsWith("justonce_")) {
        metrics.add(parts[0]);
        for (String label : parts[1].replace("}", "").split(",", -1)) {
          metrics.add((parts[0] + " " + label.split("=", 2)[0]).strip());
        }
      }
    }
    return metrics;
  }
}
