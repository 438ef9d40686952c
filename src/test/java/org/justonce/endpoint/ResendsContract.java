package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.endpoint.Line.answered;
import static org.justonce.endpoint.Line.bodies;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.application.TenantScope;
import org.justonce.platform.Identifiers;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.TestDatabase;

/** Events are sent again from the outbox, on any database. */
abstract class ResendsContract {

  private static final Duration RETENTION = Duration.ofDays(7);

  private final Instant noon = StoredInstant.now().minus(Duration.ofHours(5));

  TestDatabase database;
  Line line;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM outbox");
    database.execute("DELETE FROM event_resend");
    line = new Line(database, List.of("order.placed", "order.paid"));
  }

  private String order(String tenant) {
    String id = Identifiers.next();
    line.in(
        db ->
            db.execute(
                """
        INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)
        VALUES (?, ?, 'PAID', 'EUR', 1, 1, 1, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)""",
                id,
                tenant));
    return id;
  }

  /** An event that was sent so many seconds after noon, by a node whose clock said so many. */
  private String sent(
      String order, int sequence, String type, int second, int ofClock, String body) {
    String id =
        Identifiers.before(noon.plusSeconds(ofClock)).substring(0, 24)
            + UUID.randomUUID().toString().substring(24);
    line.in(
        db ->
            db.execute(
                "INSERT INTO outbox (id, stream, sequence, type, payload, created_at, sent_at) VALUES (?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP)",
                id,
                order,
                sequence,
                type,
                body,
                Timestamps.of(noon.plusSeconds(second))));
    return id;
  }

  private Resend ask(EventChoice choice) {
    return line.in(
        db -> new Resends(db, RETENTION).toEndpoint(TenantScope.of(line.tenant), line.id, choice));
  }

  /** Does one page, twice: as a node does that wakes after its claim has ended. */
  private boolean workOnePage() {
    Optional<Resend> claimed = line.in(db -> new Resends(db, RETENTION).claim());
    claimed.ifPresent(
        resend -> {
          Optional<Resend> ofAnother = line.in(db -> new Resends(db, RETENTION).claim());
          assertThat(ofAnother).isEmpty();
          for (int i = 0; i < 2; i++) {
            line.in(
                db -> {
                  new Resends(db, RETENTION)
                      .enqueuePage(resend, new Resends(db, RETENTION).nextPage(resend));
                  return null;
                });
          }
        });
    return claimed.isPresent();
  }

  @Test
  void aSpanHasItsOwnTenantTypesAndTimesAlone() {
    String order = order(line.tenant);
    sent(order, 1, "order.placed", -1, -1, "too early");
    sent(order, 2, "order.paid", 0, 0, "wanted");
    sent(order, 3, "order.refunded", 1, 1, "another type");
    sent(order("another"), 1, "order.placed", 2, 2, "another tenant");
    sent(order(line.tenant), 1, "order.placed", 10, 10, "too late");
    ask(new EventChoice(null, noon, noon.plusSeconds(10)));
    assertThat(workOnePage()).isTrue();
    assertThat(workOnePage()).isFalse();
    assertThat(bodies(line.claim())).containsExactly("wanted");
  }

  @Test
  void aSpanOfManyPagesHasEachEventOnceAndAnOrdersEventsTogetherWhateverTheClocksSaid() {
    String skewed = order(line.tenant);
    sent(skewed, 1, "order.placed", 0, 900, "first");
    sent(skewed, 2, "order.paid", 1, -100, "second");
    String busy = order(line.tenant);
    IntStream.rangeClosed(1, PastEvents.PAGE_SIZE)
        .forEach(i -> sent(busy, i, "order.paid", i, i, "busy"));
    sent(order(line.tenant), 1, "order.placed", 500, 500, "last");
    ask(new EventChoice(null, noon, null));
    assertThat(workOnePage()).isTrue();
    assertThat(bodies(line.claim())).doesNotContain("second", "last");
    assertThat(database.number("SELECT COUNT(*) FROM event_resend WHERE place = ''"))
        .as("a node of 1.0.0, which goes by ids, would skip none")
        .isOne();
    assertThat(workOnePage()).isTrue();
    Resend done = line.in(db -> new EndpointQueries(db).resends(line.id, null, 1)).get(0);
    assertThat(done.events()).isEqualTo(PastEvents.PAGE_SIZE + 3);
    assertThat(done.endedAt()).isNotNull();
  }

  @Test
  void aSpanHasTheEventsOfOldOrders() {
    sent(order(line.tenant), 2, "order.paid", 0, -30 * 86_400, "an invoice of last month");
    ask(new EventChoice(null, noon, null));
    assertThat(workOnePage()).isTrue();
    assertThat(bodies(line.claim())).containsExactly("an invoice of last month");
  }

  @Test
  void deliveriesAreListedByTheirTimeAndNotByTheirIds() {
    String small = line.tell("a", 1);
    String large = line.tell("b", 1);
    database.execute(
        "UPDATE webhook_delivery SET created_at = '2020-01-01 00:00:00' WHERE event_id = '"
            + large
            + "'");
    Endpoint endpoint = line.endpoint();
    Function<String, List<Delivery>> page =
        after -> line.in(db -> new EndpointQueries(db).deliveries(endpoint, null, null, after, 5));
    assertThat(page.apply(null)).extracting(Delivery::eventId).containsExactly(small, large);
    assertThat(page.apply(small)).extracting(Delivery::eventId).containsExactly(large);
    assertThat(page.apply(large)).isEmpty();
  }

  @Test
  void aSpanWithoutAnEndHasTheEventThatANodeWithAFastClockHasJustStored() {
    int justNow = (int) Duration.between(noon, line.in(Timestamps::now)).toSeconds() + 2;
    sent(order(line.tenant), 1, "order.placed", justNow, justNow, "newest");
    ask(new EventChoice(null, noon, null));
    assertThat(workOnePage()).isTrue();
    assertThat(bodies(line.claim())).containsExactly("newest");
  }

  @Test
  void oneEventIsSentAgainUnderItsIdEvenWhenTheOutboxNoLongerHasIt() {
    String event = line.tell("a", 1);
    line.turn(answered(line.claim(), 200));
    assertThat(ask(new EventChoice(event, null, null)).endedAt()).isNotNull();
    assertThat(line.claim()).extracting(one -> one.delivery().eventId()).containsExactly(event);
    ask(new EventChoice(event, null, null));
    assertThat(line.claim()).as("not while it is being sent").isEmpty();
  }

  @Test
  void anotherTenantsEventIsNotFoundNorOneForTheTopicThatItNeverGot() {
    EventChoice theirs =
        new EventChoice(sent(order("another"), 1, "order.placed", 0, 0, "theirs"), null, null);
    assertThatThrownBy(() -> ask(theirs)).hasMessage("event-not-found");
    database.execute("UPDATE outbox SET sent_at = NULL");
    assertThatThrownBy(() -> line.in(db -> new Resends(db, RETENTION).toTopic(theirs)))
        .hasMessage("event-not-found");
  }

  @Test
  void aSpanThatBeginsBeforeTheRetentionSaysSo() {
    assertThat(ask(new EventChoice(null, noon, null)).beyondRetention()).isFalse();
    assertThat(ask(new EventChoice(null, noon.minus(RETENTION), null)).beyondRetention()).isTrue();
  }

  @Test
  void anEndpointHasFewResendsAtOnceAndNoneWhileItIsOff() {
    EventChoice span = new EventChoice(null, noon, null);
    IntStream.range(0, Resends.MAX_RUNNING).forEach(i -> ask(span));
    assertThatThrownBy(() -> ask(span)).hasMessage("endpoint-limit");
    line.change(EndpointChange.switching(false));
    assertThatThrownBy(() -> ask(span)).hasMessage("endpoint-off");
  }
}
