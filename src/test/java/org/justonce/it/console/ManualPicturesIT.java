package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/**
 * Takes the manual's pictures from the sample business, and checks that each shows what its caption
 * says. With {@code -Dpictures}, they replace those in {@code src/docs/images}.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
class ManualPicturesIT {

  private static final Path IMAGES = Path.of("src/docs/images");

  @Test
  void eachPictureShowsWhatTheManualSays(TestBed bed, @TempDir Path dataFolder) throws IOException {
    try (SampleServer sample = new SampleServer(bed, "pictures", dataFolder);
        Browser browser = sample.logIn()) {
      browser.hideScrollbars();
      // The counts of duplicates are stored every few seconds.
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                browser.reload();
                return browser.texts(".layers .number").equals(List.of("4", "3", "4"));
              });
      take(browser, "console-overview", 720, "Overdue invoices", "2 unapplied payments");
      browser.open("orders.xhtml");
      take(browser, "console-orders", 510, "Grace Okafor");
      browser.follow("W-2041");
      browser.awaitText("Timeline");
      take(browser, "console-order", 750, "Message layer", "Domain layer");
      browser.open("search.xhtml?q=INV-304");
      take(browser, "console-missing-payment", 510, "€15.00 less than is due");

      browser.visit(sample.shop());
      browser.type("Hand grinder", "1");
      browser.type("Name", "Ann Lee");
      browser.type("E-mail address", "ann@example.org");
      browser.press("Check out");
      browser.tick("Deliver it twice");
      browser.setSize(720, 480);
      save(browser, "test-provider");
    }
  }

  private static void take(Browser browser, String name, int heightPixels, String... texts)
      throws IOException {
    browser.setSize(1280, heightPixels);
    assertThat(browser.text()).contains(texts);
    save(browser, name);
  }

  private static void save(Browser browser, String name) throws IOException {
    Path picture = browser.screenshot(name);
    if (Boolean.getBoolean("pictures")) {
      Files.copy(
          picture, IMAGES.resolve(picture.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
