package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.example.bookshop.ShipmentListener;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Bookshop;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.TestBed;

/** Runs the example of the library's manual, on Open Liberty's own messaging. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("the example application's configuration")
@Tag("proof")
class BookshopIT {

  private final Bookshop shop;

  BookshopIT(TestBed bed) {
    PostgresDatabase database = bed.postgres().create("bookshop");
    shop =
        bed.keep(
            Bookshop.launch(Bookshop.setup(database, "liberty", ShipmentListener.class), database));
    shop.awaitServing();
  }

  @AfterAll
  void end() {
    shop.close();
  }

  private List<JsonObject> list(String path) {
    return Bookshop.sendAs("olga", shop.read(path)).assertStatus(200).items();
  }

  private Answer change(String path) {
    return Bookshop.sendAs("olga", shop.change(path));
  }

  private Call invoice(String customer) {
    return shop.post(
        "/bookshop/invoices",
        "application/x-www-form-urlencoded",
        "month=2027-01&customer=" + customer);
  }

  @Test
  void aRetriedOrderIsShippedOnce() {
    Answer first = shop.order("ann", "Emma").send().assertStatus(200);

    assertThat(shop.order("ann", "Emma").send().text()).isEqualTo(first.text());
    shop.order("ann", "Ulysses").send().assertStatus(200);
    await().until(() -> shop.lines("ann", "shipped").contains("shipped Ulysses"));
    assertThat(shop.lines("ann", "shipped")).containsExactly("shipped Emma", "shipped Ulysses");
  }

  @Test
  void aFormThatIsSentManyTimesIssuesOneInvoiceUntilAnOperatorExpiresItsKey() {
    String first = invoice("warm-up").send().assertStatus(200).text();
    List<CompletableFuture<Answer>> responses =
        Stream.generate(() -> invoice("bea").sendAsync()).limit(4).toList();

    assertThat(responses.stream().map(CompletableFuture::join).map(Answer::text).distinct())
        .singleElement()
        .asString()
        .startsWith("invoice ")
        .isNotEqualTo(first);
    assertThat(shop.lines("bea", "invoiced")).hasSize(1);

    JsonObject record =
        list("/idempotency-records?tenant=once:invoices&key=2027-01/bea").getFirst();
    Answer expiry = change("/idempotency-records/" + record.getString("id") + "/expiry");
    assertThat(expiry.json().getString("outcome")).isEqualTo("EXPIRED");
    invoice("bea").send().assertStatus(200);
    assertThat(shop.lines("bea", "invoiced")).hasSize(2);
    await()
        .untilAsserted(() -> assertThat(shop.server().log()).contains("Operator olga", "ticket 7"));
  }

  @Test
  void onlyOperatorsSeeOrChangeAnything() {
    assertThat(shop.read("/outbox-events").send().status()).isIn(401, 403);
    assertThat(Bookshop.sendAs("ann", shop.read("/outbox-events")).status()).isEqualTo(403);
    assertThat(Bookshop.sendAs("ann", shop.change("/outbox-events/1/discard")).status())
        .isEqualTo(403);
    assertThat(change("/outbox-events/1/discard").summary())
        .isEqualTo("404 outbox-event-not-found");
  }

  @Test
  void aMessageForAQueueThatIsGoneIsShownWithItsErrorAndCanBeDiscarded() {
    String id = "01900000-0000-7000-8000-000000000001";
    shop.rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at, destination) VALUES (?, 'key:cid', 1,
              'message', '{"destination":"queue:gone","message":{"priority":4,"properties":{}}}', now(), 'queue:gone')""",
            id);
    shop.order("cid", "Emma").send().assertStatus(200);

    JsonObject stuck =
        await()
            .until(
                () -> list("/outbox-events?stream=key:cid&order=OLDEST").getFirst(),
                event -> event.getInt("attempts") > 0);
    assertThat(stuck.getString("destination")).isEqualTo("queue:gone");
    assertThat(stuck.getString("lastError")).contains("gone");
    assertThat(change("/outbox-events/" + id + "/retry").status()).isEqualTo(200);
    assertThat(shop.lines("cid", "shipped")).isEmpty();

    await().until(() -> change("/outbox-events/" + id + "/discard").status() == 200);
    await().until(() -> shop.lines("cid", "shipped").size() == 1);
    assertThat(list("/outbox-events?state=DISCARDED"))
        .map(event -> event.getString("id"))
        .containsExactly(id);
  }

  @Test
  void aDeadLetterIsListedWithItsReasonAndCanBeSentAgainOrDiscarded() {
    shop.rows()
        .run("ALTER TABLE entry ADD CONSTRAINT sold_out CHECK (text NOT LIKE 'shipped Dune%')");
    shop.order("dan", "Dune1").send().assertStatus(200);
    shop.order("dan", "Dune2").send().assertStatus(200);
    List<JsonObject> dead =
        await().until(() -> list("/dead-letters"), all -> all.size() == 2).stream()
            .sorted(Comparator.comparing(letter -> letter.getString("text")))
            .toList();
    assertThat(dead.getFirst().getJsonObject("failure").getString("reason")).contains("sold_out");

    shop.rows().run("ALTER TABLE entry DROP CONSTRAINT sold_out");
    change("/dead-letters/" + dead.getFirst().getString("id") + "/discard").assertStatus(200);
    change("/dead-letters/" + dead.getLast().getString("id") + "/redrive").assertStatus(200);

    await().until(() -> shop.lines("dan", "shipped").equals(List.of("shipped Dune2")));
    assertThat(list("/dead-letters?queue=shipments")).isEmpty();
    assertThat(Bookshop.sendAs("olga", shop.read("/dead-letters?queue=other")).status())
        .isEqualTo(400);
  }
}
