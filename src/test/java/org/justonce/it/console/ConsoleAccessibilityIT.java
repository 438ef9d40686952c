package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.KeptPayments;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests in a browser that every console page is accessible and fits all screen widths. */
@Tag("proof")
class ConsoleAccessibilityIT {

  private static final Path PAGES = Path.of("src/server/webapp/admin");

  /** Returns all pages that require a login. */
  static List<String> pages() {
    try (Stream<Path> files = Files.list(PAGES)) {
      Stream<String> names =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> !name.equals("login.xhtml"));
      return Stream.concat(Stream.of(""), names.sorted()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A detail page is checked with sample data either here or in the test of its feature. */
  @Test
  void everyPageIsAccessibleAndResponsive(TestBed bed) {
    Site app = bed.onPostgres();
    String unappliedPaymentId = new KeptPayments(app).lost();
    String order = app.acme().newOrder();
    app.acme().pay(Settlement.of(order)).send();
    String event = app.rows().run("SELECT id FROM outbox WHERE stream = ?", order).get(0);
    String apiKeyId =
        app.rows()
            .run("SELECT id FROM api_key WHERE key_hash = ?", ApiKeys.sha256(Api.OPERATOR))
            .get(0);
    Map<String, String> queries =
        Map.of(
            "money.xhtml", "?check=true",
            "order.xhtml", "?id=" + order,
            "payment.xhtml", "?id=" + unappliedPaymentId,
            "product.xhtml", "?sku=" + TestArchive.sku(0),
            "outbox-event.xhtml", "?id=" + event,
            "api-key.xhtml", "?id=" + apiKeyId,
            "search.xhtml", "?q=sku-00");
    try (Browser browser = new Browser(app.server().uri("/admin/"))) {
      browser.open("login.xhtml");
      browser.assertAccessibleAndResponsive("login.xhtml");
      browser.type("API key", Api.OPERATOR);
      browser.press("Log in");
      browser.awaitText("Needs attention");
      for (String page : Stream.concat(pages().stream(), Stream.of("parts.xhtml")).toList()) {
        browser.open(page + queries.getOrDefault(page, ""));
        browser.assertAccessibleAndResponsive(page);
      }
      assertThat(browser.texts(".state.bad")).contains("Deadline passed");
      assertThat(browser.logEntries()).isEmpty();
    }
  }
}
