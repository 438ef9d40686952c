package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.endpoint.WebhookFixture.bodies;
import static org.justonce.endpoint.WebhookFixture.resultsWithStatus;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.fixture.TestDatabase;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** Tests resending past events from the outbox, on a real database. */
abstract class ResendsContract {

  private static final Duration RETENTION = Duration.ofDays(7);

  private final Instant start = StoredInstant.now().minus(Duration.ofHours(5));

  TestDatabase database;
  WebhookFixture webhook;

  @BeforeEach
  void setUp(TestDatabase testDatabase) {
    database = testDatabase;
    database.execute("DELETE FROM outbox");
    database.execute("DELETE FROM event_resend");
    webhook = new WebhookFixture(database, List.of("order.placed", "order.paid"));
  }

  private String insertOrder(String tenant) {
    String id = Identifiers.next();
    webhook.commit(
        db ->
            db.execute(
                """
        INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)
        VALUES (?, ?, 'PAID', 'EUR', 1, 1, 1, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)""",
                id,
                tenant));
    return id;
  }

  /** Inserts a sent event; its creation time and its id's time are seconds after {@code start}. */
  private String insertEvent(
      String order, int sequence, String type, int createdSecond, int idSecond, String body) {
    String id =
        Identifiers.before(start.plusSeconds(idSecond)).substring(0, 24)
            + UUID.randomUUID().toString().substring(24);
    webhook.commit(
        db ->
            db.execute(
                "INSERT INTO outbox (id, stream, sequence, type, payload, created_at, sent_at) VALUES (?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP)",
                id,
                order,
                sequence,
                type,
                body,
                Timestamps.of(start.plusSeconds(createdSecond))));
    return id;
  }

  private Resend requestResend(EventSelection selection) {
    return webhook.commit(
        db ->
            new ResendService(db, RETENTION)
                .resendToEndpoint(TenantScope.of(webhook.tenant), webhook.endpointId, selection));
  }

  /** Enqueues a batch of events twice, as after an expired claim. False if no resend is due. */
  private boolean tryEnqueueNextBatch() {
    Optional<Resend> claimed = webhook.commit(db -> new ResendService(db, RETENTION).claim());
    claimed.ifPresent(
        resend -> {
          Optional<Resend> secondClaim =
              webhook.commit(db -> new ResendService(db, RETENTION).claim());
          assertThat(secondClaim).isEmpty();
          for (int i = 0; i < 2; i++) {
            webhook.commit(
                db -> {
                  new ResendService(db, RETENTION)
                      .enqueuePage(resend, new ResendService(db, RETENTION).nextPage(resend));
                  return null;
                });
          }
        });
    return claimed.isPresent();
  }

  @Test
  void aResendIncludesOnlyItsTenantTypesAndTimeSpan() {
    String order = insertOrder(webhook.tenant);
    insertEvent(order, 1, "order.placed", -1, -1, "too early");
    insertEvent(order, 2, "order.paid", 0, 0, "wanted");
    insertEvent(order, 3, "order.refunded", 1, 1, "another type");
    insertEvent(insertOrder("another"), 1, "order.placed", 2, 2, "another tenant");
    insertEvent(insertOrder(webhook.tenant), 1, "order.placed", 10, 10, "too late");
    requestResend(new EventSelection(null, start, start.plusSeconds(10)));
    assertThat(tryEnqueueNextBatch()).isTrue();
    assertThat(tryEnqueueNextBatch()).isFalse();
    assertThat(bodies(webhook.claim())).containsExactly("wanted");
  }

  @Test
  void aPagedResendSendsEachEventOnceAndInSequenceDespiteClockSkew() {
    String skewedOrder = insertOrder(webhook.tenant);
    insertEvent(skewedOrder, 1, "order.placed", 0, 900, "first");
    insertEvent(skewedOrder, 2, "order.paid", 1, -100, "second");
    String busyOrder = insertOrder(webhook.tenant);
    IntStream.rangeClosed(1, PastEvents.PAGE_SIZE)
        .forEach(i -> insertEvent(busyOrder, i, "order.paid", i, i, "busy"));
    insertEvent(insertOrder(webhook.tenant), 1, "order.placed", 500, 500, "last");
    requestResend(new EventSelection(null, start, null));
    assertThat(tryEnqueueNextBatch()).isTrue();
    assertThat(bodies(webhook.claim())).doesNotContain("second", "last");
    assertThat(tryEnqueueNextBatch()).isTrue();
    Resend done =
        webhook.commit(db -> new EndpointQueries(db).resends(webhook.endpointId, null, 1)).get(0);
    assertThat(done.events()).isEqualTo(PastEvents.PAGE_SIZE + 3);
    assertThat(done.endedAt()).isNotNull();
  }

  @Test
  void aResendIncludesRecentEventsOfOldOrders() {
    insertEvent(
        insertOrder(webhook.tenant), 2, "order.paid", 0, -30 * 86_400, "an invoice of last month");
    requestResend(new EventSelection(null, start, null));
    assertThat(tryEnqueueNextBatch()).isTrue();
    assertThat(bodies(webhook.claim())).containsExactly("an invoice of last month");
  }

  @Test
  void deliveriesAreListedByTheirTimeAndNotByTheirIds() {
    String smallerId = webhook.publish("a", 1);
    String largerId = webhook.publish("b", 1);
    database.execute(
        "UPDATE webhook_delivery SET created_at = '2020-01-01 00:00:00' WHERE event_id = '"
            + largerId
            + "'");
    Endpoint endpoint = webhook.endpoint();
    Function<String, List<Delivery>> page =
        after ->
            webhook.commit(
                db -> new EndpointQueries(db).deliveries(endpoint, null, null, after, 5));
    assertThat(page.apply(null)).extracting(Delivery::eventId).containsExactly(smallerId, largerId);
    assertThat(page.apply(smallerId)).extracting(Delivery::eventId).containsExactly(largerId);
    assertThat(page.apply(largerId)).isEmpty();
  }

  @Test
  void anOpenEndedResendIncludesANewEventFromANodeWithAFastClock() {
    int justNow = (int) Duration.between(start, webhook.commit(Timestamps::now)).toSeconds() + 2;
    insertEvent(insertOrder(webhook.tenant), 1, "order.placed", justNow, justNow, "newest");
    requestResend(new EventSelection(null, start, null));
    assertThat(tryEnqueueNextBatch()).isTrue();
    assertThat(bodies(webhook.claim())).containsExactly("newest");
  }

  @Test
  void oneEventIsSentAgainUnderItsIdEvenWhenTheOutboxNoLongerHasIt() {
    String event = webhook.publish("a", 1);
    webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 200));
    assertThat(requestResend(new EventSelection(event, null, null)).endedAt()).isNotNull();
    assertThat(webhook.claim())
        .extracting(claim -> claim.delivery().eventId())
        .containsExactly(event);
    requestResend(new EventSelection(event, null, null));
    assertThat(webhook.claim()).as("not while it is being sent").isEmpty();
  }

  @Test
  void anotherTenantsEventAndAnUnpublishedEventCannotBeResent() {
    EventSelection foreignEvent =
        new EventSelection(
            insertEvent(insertOrder("another"), 1, "order.placed", 0, 0, "theirs"), null, null);
    assertThatThrownBy(() -> requestResend(foreignEvent)).hasMessage("event-not-found");
    database.execute("UPDATE outbox SET sent_at = NULL");
    assertThatThrownBy(
            () ->
                webhook.commit(db -> new ResendService(db, RETENTION).resendToTopic(foreignEvent)))
        .hasMessage("event-not-found");
  }

  @Test
  void aResendThatStartsBeforeTheRetentionPeriodIsFlagged() {
    assertThat(requestResend(new EventSelection(null, start, null)).beyondRetention()).isFalse();
    assertThat(
            requestResend(new EventSelection(null, start.minus(RETENTION), null)).beyondRetention())
        .isTrue();
  }

  @Test
  void resendsAreLimitedPerEndpointAndRejectedWhileItIsDisabled() {
    EventSelection span = new EventSelection(null, start, null);
    IntStream.range(0, ResendService.MAX_RUNNING).forEach(i -> requestResend(span));
    assertThatThrownBy(() -> requestResend(span)).hasMessage("endpoint-limit");
    webhook.change(EndpointChange.enabledOnly(false));
    assertThatThrownBy(() -> requestResend(span)).hasMessage("endpoint-off");
  }
}
