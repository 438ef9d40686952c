package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * A trace goes on through each hop, under another parent-id. On a node whose events no other sends.
 */
@Tag("proof")
class TracesIT {

  private static final String SENDER = "b7ad6b7169203331";
  private static final String STATE = "rojo=00f067aa0ba902b7,congo=t61rcWkgMzE";

  private final String id = UUID.randomUUID().toString();
  private final ProviderServer provider;
  private final Site site;
  private final EventSubscription events;
  private final List<EventSubscription.Arrived> arrived = new ArrayList<>();

  TracesIT(TestBed bed) {
    this.provider = bed.provider();
    this.site = bed.onDerby();
    this.events = EventSubscription.openEmbedded(site.server().setup().brokerUrl(), "traces-" + id);
  }

  private static String newTrace() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  private static String parent(String trace) {
    return "00-" + trace + "-" + SENDER + "-01";
  }

  private static void assertGoesOn(String traceparent, String trace) {
    assertThat(traceparent)
        .matches("00-" + trace + "-[0-9a-f]{16}-01")
        .doesNotContain(SENDER, "0000000000000000");
  }

  private EventSubscription.Arrived event(String orderId, String type) {
    await(type)
        .until(
            () -> {
              arrived.addAll(events.takeArrived());
              return arrived.stream().anyMatch(event -> isOf(event, orderId, type));
            });
    return arrived.stream().filter(event -> isOf(event, orderId, type)).findFirst().orElseThrow();
  }

  private static boolean isOf(EventSubscription.Arrived event, String orderId, String type) {
    return event.orderId().equals(orderId) && event.body().getString("type").equals(type);
  }

  private Call place() {
    return site.acme().order(TestArchive.sku(0), 1);
  }

  @Test
  void eachEventBelongsToTheTraceOfWhatHasCausedIt() throws JMSException {
    String placing = newTrace();
    String order =
        place().header("traceparent", parent(placing)).header("tracestate", STATE).send().orderId();
    EventSubscription.Arrived placed = event(order, "order.placed");
    assertGoesOn(placed.traceparent(), placing);
    assertThat(placed.tracestate()).isEqualTo(STATE);
    assertThat(placed.body().keySet())
        .containsExactlyInAnyOrder("id", "type", "timestamp", "sequence", "data");

    String paying = newTrace();
    try (PaymentQueue queue = site.queue()) {
      queue.send(
          jms -> jms.createTextMessage(Settlement.of(order).asEvent()),
          producer ->
              producer
                  .setProperty("messageId", id)
                  .setProperty("traceparent", parent(paying))
                  .setProperty("tracestate", "a=1"));
    }
    EventSubscription.Arrived paid = event(order, "order.paid");
    assertGoesOn(paid.traceparent(), paying);
    assertThat(paid.tracestate()).isEqualTo("a=1");
  }

  @Test
  void aCallbackCarriesItsTraceInTheHeader() {
    String order = site.acme().newOrder();
    String trace = newTrace();
    String body = Settlement.of(order).asCallback();
    Answer answer = site.webhooks().deliver(id, body).header("traceparent", parent(trace)).send();
    assertThat(answer.text()).contains("APPLIED");
    assertGoesOn(event(order, "order.paid").traceparent(), trace);
  }

  @Test
  void aReplayTellsNothingSoTheEventKeepsTheTraceOfTheFirstRequest() {
    String first = newTrace();
    String order = place().key(id).header("traceparent", parent(first)).send().orderId();
    assertThat(place().key(id).header("traceparent", parent(newTrace())).send().isReplay())
        .isTrue();
    assertGoesOn(event(order, "order.placed").traceparent(), first);
    assertThat(arrived).filteredOn(event -> event.orderId().equals(order)).hasSize(1);
  }

  @Test
  void theProviderIsAskedInTheTraceOfTheRequest() {
    String order = site.acme().newOrder();
    String trace = newTrace();
    site.acme()
        .requestPayment(order, "test-pay")
        .key(id)
        .header("traceparent", parent(trace))
        .header("tracestate", "rojo=00f067aa0ba902b7")
        .header("tracestate", "congo=t61rcWkgMzE")
        .send()
        .assertStatus(202);
    Headers sent = provider.lastRequest(order).headers();
    assertThat(sent.get("traceparent")).hasSize(1);
    assertGoesOn(sent.getFirst("traceparent"), trace);
    assertThat(sent.get("tracestate")).containsExactly(STATE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "00-00000000000000000000000000000000-b7ad6b7169203331-01",
        "00-0AF7651916CD43DD8448EB211C80319C-B7AD6B7169203331-01",
        "no trace at all",
        ""
      })
  void withoutAWellFormedTraceANewOneBegins(String traceparent) {
    Call call = place();
    if (!traceparent.isEmpty()) {
      call.header("traceparent", traceparent).header("tracestate", STATE);
    }
    EventSubscription.Arrived placed = event(call.send().orderId(), "order.placed");
    assertThat(placed.traceparent()).matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00");
    assertThat(placed.traceparent())
        .doesNotContain("00000000000000000", "0af7651916cd43dd", SENDER);
    assertThat(placed.tracestate()).isNull();
  }

  @Test
  void twoParentsInOneRequestAreNone() {
    String one = newTrace();
    String other = newTrace();
    String order =
        place()
            .header("traceparent", parent(one))
            .header("traceparent", parent(other))
            .send()
            .orderId();
    assertThat(event(order, "order.placed").traceparent())
        .matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00")
        .doesNotContain(one, other);
  }

  @Test
  void anOrderThatExpiresByItselfBeginsATrace() {
    String order = site.acme().newOrder();
    site.rows().run("UPDATE customer_order SET expires_at = created_at WHERE id = ?", order);
    assertThat(event(order, "order.expired").traceparent())
        .matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00")
        .isNotEqualTo(event(order, "order.placed").traceparent());
  }
}
