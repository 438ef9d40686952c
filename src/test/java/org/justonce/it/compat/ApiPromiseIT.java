package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.GatewayGrounds;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** A client, a probe or a dashboard that was made for the released server works with this one. */
@ExtendWith(TestBedExtension.class)
@Tag("landing")
class ApiPromiseIT {

  private static final String API = "api.txt";
  private static final String METRICS = "metrics.txt";

  private final Site site;

  ApiPromiseIT(TestBed bed) {
    this.site = bed.gateway().site();
  }

  @ParameterizedTest
  @MethodSource(Promises.RELEASES)
  void nothingThatTheReleasedDocumentPromisesIsTakenAway(String release) {
    PublishedApi published =
        PublishedApi.of(site.as(null).get("/openapi?format=JSON").send().json());
    Promises.write(API, published.lines());
    PublishedApi released = PublishedApi.parse(Promises.releasedLines(release, API));
    assertThat(released.brokenBy(published)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/health, database broker schema",
    "/health/started, schema",
    "/health/ready, database broker schema",
    "/health/live, ''"
  })
  void aProbeFindsTheChecksThatItKnows(String path, String checks) {
    Answer answer = site.as(null).get(path).send();
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.json().getString("status")).isEqualTo("UP");
    assertThat(answer.json().getJsonArray("checks").getValuesAs(JsonObject.class))
        .extracting(check -> check.getString("name"))
        .filteredOn(name -> !name.equals("empty-liveness-checks"))
        .contains(checks.isEmpty() ? new String[0] : checks.split(" "));
  }

  /** Some are shown once there is something to count. */
  @ParameterizedTest
  @MethodSource(Promises.RELEASES)
  void everyReleasedMetricIsShownWithItsLabels(String release) {
    giveEachMetricSomethingToCount();
    await()
        .untilAsserted(
            () ->
                assertThat(Promises.gone(release, METRICS, metrics()))
                    .filteredOn(ApiPromiseIT::wasShownByThisServer)
                    .as("released metrics, or labels of them, that are not shown")
                    .isEmpty());
    Promises.write(METRICS, metrics());
  }

  /** The lists are those of Open Liberty. No release has quantiles on another server. */
  private static boolean wasShownByThisServer(String metric) {
    return ServerKind.ofThisRun() == ServerKind.LIBERTY
        || !metric.matches("justonce_gateway_service_seconds( .*)?");
  }

  private void giveEachMetricSomethingToCount() {
    String key = UUID.randomUUID().toString();
    site.as(GatewayGrounds.ACME).post("/gateway/shop/" + key, "{}").key(key).send();
    try (Receiver receiver = new Receiver();
        Subscriber shop = new Subscriber(site);
        PaymentQueue queue = site.queue()) {
      String endpoint = shop.subscribe(receiver);
      shop.api.order(TestArchive.sku(0), 1).key(key).send();
      shop.awaitNothingWaits(endpoint);
      site.awaitAllTaken(queue, key);
    }
  }

  /** One for each label of each metric, as {@code justonce_purged_rows_total table}. */
  private Set<String> metrics() {
    Set<String> metrics = new TreeSet<>();
    for (String series : Metrics.of(site).values().keySet()) {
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
