package org.justonce.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.demo.web.Jsons;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests the sample. It has a server of its own, since it would use up other tests' stock. */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
class SampleIT {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(output, true, UTF_8);
  private final Map<String, String> environment;
  private final Api api;
  @AutoClose private final AppServer server;

  SampleIT(TestBed bed, @TempDir Path dataFolder) {
    int providerPort = Ports.free();
    server =
        bed.start(
            ServerSetup.derby("sample", TestArchive.product()).withDemoProvider(providerPort));
    environment =
        Map.of(
            "JUSTONCE_HTTP_PORT", String.valueOf(server.setup().httpPort()),
            "JUSTONCE_BROKER_URL", server.setup().brokerUrl(),
            "JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD,
            "DEMO_PROVIDER_PORT", String.valueOf(providerPort),
            "DEMO_DATA_DIR", dataFolder.toString());
    api = Api.connect(server.uri("/"), Duration.ZERO, out);
  }

  @Test
  void aSecondRunAddsNothingToTheBusinessAndTheDemoStillPasses() {
    for (String placed : List.of("(60 are new)", "(0 are new)")) {
      output.reset();
      assertThat(Sample.run(environment, out)).as(output.toString(UTF_8)).isEqualTo(Demo.EXIT_OK);

      assertThat(output.toString(UTF_8)).contains(placed);
      assertOrders();
      assertMoney();
    }
    assertThat(Demo.run(environment, out)).as(output.toString(UTF_8)).isEqualTo(Demo.EXIT_OK);
  }

  private void assertOrders() {
    List<JsonObject> orders = api.list("admin/orders");
    assertThat(countBy(orders, "status"))
        .isEqualTo(Map.of("PAID", 45L, "INVENTORY_RESERVED", 12L, "CANCELLED", 3L));
    assertThat(orders).filteredOn(order -> order.getBoolean("overdue", false)).hasSize(5);
    assertThat(orders).filteredOn(order -> order.getInt("dueMinor") == 42_500).hasSize(3);
    assertThat(sum(orders, "paidMinor")).isEqualTo(394_700);
    assertThat(sum(orders, "refundedMinor")).isEqualTo(17_110);
    assertThat(sum(orders, "disputedMinor")).isEqualTo(15_840);
    assertThat(api.get("products/stoneware-mug").getInt("available")).isEqualTo(37);

    List<JsonObject> history =
        orders.stream()
            .map(order -> "admin/orders/" + order.getString("id") + "/history")
            .flatMap(path -> api.list(path).stream())
            .filter(entry -> entry.getString("door", "").matches("API|CALLBACK"))
            .toList();
    assertThat(countBy(history, "stoppedBy")).isEqualTo(Map.of("message", 4L, "domain", 3L));
  }

  private void assertMoney() {
    assertThat(api.list("admin/payments?status=UNAPPLIED"))
        .extracting(payment -> payment.getInt("amountMinor"))
        .containsExactly(72_200, 42_500);
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    List<JsonObject> journal =
        api.list("admin/journal?limit=200&from=" + today.minusDays(1) + "&to=" + today);
    assertThat(countBy(journal, "kind"))
        .isEqualTo(Map.of("PAYMENT", 47L, "REFUND", 5L, "DISPUTE", 1L));
    // Money of today has no value date, and a run across midnight can merge two days.
    assertThat(countBy(journal, "valueDate")).hasSizeBetween(28, 30);
  }

  /** Leaves out the items that lack the field. */
  private static Map<String, Long> countBy(List<JsonObject> items, String field) {
    return items.stream()
        .map(item -> item.getString(field, ""))
        .filter(value -> !value.isEmpty())
        .collect(groupingBy(value -> value, counting()));
  }

  private static long sum(List<JsonObject> items, String field) {
    return items.stream().mapToLong(item -> Jsons.number(item, field)).sum();
  }
}
