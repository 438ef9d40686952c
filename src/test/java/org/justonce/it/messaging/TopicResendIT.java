package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests resending events to the JMS topic, on a server whose events all go to one broker. */
@Tag("proof")
class TopicResendIT {

  private static final String RESENDS = Api.ADMIN + "/event-resends";

  private final Site app;
  private final Api operator;

  TopicResendIT(TestBed bed) {
    this.app = bed.onDerby();
    this.operator = app.as(Api.OPERATOR);
  }

  private void resend(String fields) {
    Answer response =
        operator.post(RESENDS, "{\"topic\":true,\"reason\":\"lost\"," + fields + "}").send();
    assertThat(response.status()).as(response.text()).isEqualTo(202);
    await()
        .until(() -> !operator.get(RESENDS + "?limit=1").send().items().get(0).isNull("endedAt"));
    assertThat(
            operator
                .get(Api.ADMIN + "/audit?target=" + response.json().getString("id"))
                .send()
                .text())
        .contains("EVENTS_RESENT");
  }

  @Test
  void resentEventsPassTheBrokersDuplicateDetectionAndKeepTheirIds() {
    Instant start = Instant.now().minusSeconds(1);
    String order = app.acme().newOrder();
    app.acme().pay(Settlement.of(order)).send();
    await()
        .until(
            () ->
                app.rows()
                        .count(
                            "SELECT COUNT(*) FROM outbox WHERE stream = ? AND sent_at IS NOT NULL",
                            order)
                    == 2);
    List<String> ids =
        app.rows().run("SELECT id FROM outbox WHERE stream = ? ORDER BY sequence", order);
    EventSubscription lateSubscriber =
        EventSubscription.openEmbedded(app.server().setup().brokerUrl(), "late-" + order);

    resend("\"from\":\"" + start + "\"");
    resend("\"eventId\":\"" + ids.get(0) + "\"");
    assertThat(
            lateSubscriber.takeArrived().stream()
                .filter(event -> event.orderId().equals(order))
                .map(event -> event.body().getString("id")))
        .containsExactly(ids.get(0), ids.get(1), ids.get(0));
  }
}
