package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestBed;

/** Tests the console's webhook endpoint pages in a browser. */
@Tag("proof")
class ConsoleEndpointsIT {

  private final Receiver receiver = new Receiver();
  private final Site app;
  private final Subscriber shop;
  private final Browser browser;

  ConsoleEndpointsIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.shop = new Subscriber(app);
    this.browser = new Browser(app.server().uri("/admin/"));
  }

  @AfterEach
  void close() {
    browser.close();
    shop.close();
    receiver.close();
  }

  @Test
  void aDisabledEndpointIsFoundAndEnabledAndItsEventsAreResent() {
    String id = shop.subscribe(receiver);
    receiver.setResponder(Receiver.responding(410, "<b>moved away</b>"));
    String order = shop.api.newOrder();
    await().until(() -> shop.read(id).getString("state").equals("GONE"));
    browser.open("login.xhtml");
    browser.type("API key", Api.OPERATOR);
    browser.press("Log in");
    browser.followLinkContaining("failing webhook endpoint");
    browser.awaitText("Disabled: 410 Gone");
    browser.assertAccessibleAndResponsive("endpoints");
    browser.follow(receiver.url());
    browser.awaitText("410 <b>moved away</b>");
    browser.assertAccessibleAndResponsive("endpoint");

    receiver.setResponder(Receiver.responding(200, "thanks"));
    browser.pressWithoutReason("Enable");
    browser.type("Reason", "the shop is back");
    browser.press("Enable");
    browser.awaitText("The endpoint is enabled");
    shop.awaitAllDelivered(id);
    browser.follow(receiver.requests().get(0).id());
    browser.awaitText("thanks");
    browser.assertAccessibleAndResponsive("delivery");

    browser.follow("Resend this event");
    browser.awaitText("To one endpoint");
    resendAndAwait("The resend has started");
    shop.awaitAllDelivered(id);
    resendAndAwait("From is required");
    browser.setFieldValue(
        "From", LocalDateTime.now(ZoneOffset.UTC).minusMinutes(1).toString().substring(0, 16));
    resendAndAwait("The resend has started");
    await().until(() -> receiver.eventSummaries(order).size() == 4);
    browser.assertAccessibleAndResponsive("resends-to-endpoint");

    String event = receiver.requests().get(0).id();
    await()
        .until(
            () -> app.rows().count("SELECT COUNT(sent_at) FROM outbox WHERE id = ?", event) == 1);
    browser.open("outbox-event.xhtml?id=" + event);
    browser.follow("Resend to the topic");
    browser.awaitText("Every subscriber");
    resendAndAwait("The resend has started");
    String resendCountSql =
        "SELECT COUNT(*) FROM event_resend WHERE event_id = ? AND endpoint_id IS NULL AND events = 1";
    await().until(() -> app.rows().count(resendCountSql, event) == 1);
    assertThat(browser.logEntries()).isEmpty();
  }

  private void resendAndAwait(String expected) {
    browser.type("Reason", "the shop has lost them");
    browser.pressAndConfirm("Resend");
    browser.awaitText(expected);
  }
}
