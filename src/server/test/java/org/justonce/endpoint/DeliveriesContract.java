package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.endpoint.WebhookFixture.bodies;
import static org.justonce.endpoint.WebhookFixture.resultsWithStatus;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;

/**
 * Tests the queueing, ordering and retries of webhook deliveries on a real database. The call
 * {@code publish("a", 1)} queues event 1 of order "a", with the body "a1". A node claims (leases) a
 * delivery before sending it.
 */
abstract class DeliveriesContract extends ResendsContract {

  private static final Duration THREE_DAYS = Duration.ofDays(3);
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(30);

  @Test
  void anEndpointReceivesOnlyItsTenantsEventsOfSubscribedTypes() {
    webhook.publish("another tenant", "a", 1, "order.placed");
    webhook.publish(webhook.tenant, "b", 1, "order.expired");
    assertThat(webhook.hasDueDeliveries()).isFalse();
    webhook.publish("c", 1);
    assertThat(webhook.hasDueDeliveries()).isTrue();
    assertThat(bodies(webhook.claim())).containsExactly("c1");
    assertThat(webhook.hasDueDeliveries()).isFalse();

    webhook.change(new EndpointChange(null, List.of("order.expired"), null));
    webhook.publish("d", 1);
    webhook.publish(webhook.tenant, "d", 2, "order.expired");
    assertThat(bodies(webhook.claim())).containsExactly("d2");
  }

  @Test
  void aFailingEventBlocksOnlyItsOwnOrder() {
    String first = webhook.publish("a", 1);
    webhook.publish("a", 2);
    List<ClaimedDelivery> claims = webhook.claim();
    assertThat(bodies(claims)).containsExactly("a1");
    webhook.publish("b", 1);
    assertThat(bodies(webhook.recordAndClaim(resultsWithStatus(claims, 500))))
        .containsExactly("b1");
    webhook.publish("a", 3);
    webhook.advanceTime(Duration.ofSeconds(2));
    claims = webhook.claim();
    assertThat(claims).extracting(claim -> claim.delivery().eventId()).containsExactly(first);
    claims = webhook.recordAndClaim(resultsWithStatus(claims, 204));
    assertThat(bodies(claims)).containsExactly("a2");
    assertThat(bodies(webhook.recordAndClaim(resultsWithStatus(claims, 299))))
        .containsExactly("a3");
    Endpoint endpoint = webhook.endpoint();
    List<Attempt> attempts =
        webhook.commit(db -> new EndpointQueries(db).attempts(endpoint, first, null, 9));
    assertThat(attempts).extracting(Attempt::response).containsExactly("said 204", "said 500");
  }

  @Test
  void nodesThatClaimAtOnceNeverGetTheSameEvent() throws Exception {
    IntStream.range(0, 40).forEach(i -> webhook.publish("o" + i + "-", 1));
    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(4, this::claimAll).stream().flatMap(List::stream))
          .hasSize(40)
          .doesNotHaveDuplicates();
    }
  }

  private List<String> claimAll() {
    List<String> claimed = new ArrayList<>();
    while (webhook.hasDueDeliveries()) {
      claimed.addAll(bodies(webhook.claim()));
    }
    return claimed;
  }

  @Test
  void manyRejectedEventsDoNotDelayAnotherEvent() {
    IntStream.range(0, 50).forEach(i -> webhook.publish("refused" + i + "-", 1));
    webhook.publish("good", 1);
    List<ClaimedDelivery> claims = webhook.claim();
    while (!claims.isEmpty() && !bodies(claims).contains("good1")) {
      claims = webhook.recordAndClaim(resultsWithStatus(claims, 500));
    }
    assertThat(bodies(claims)).contains("good1");
  }

  @Test
  void anotherNodeTakesOverAnExpiredClaimAndTheLateFailureIsIgnored() {
    String event = webhook.publish("a", 1);
    List<ClaimedDelivery> firstNodeClaims = webhook.claim();
    assertThat(webhook.claim()).isEmpty();
    webhook.advanceTime(DeliveryRulesTest.DEFAULT_RULES.claimDuration());
    assertThat(bodies(webhook.claim())).containsExactly("a1");
    Instant claimedUntil = webhook.delivery(event).dueAt();
    webhook.recordAndClaim(resultsWithStatus(firstNodeClaims, 500));
    assertThat(webhook.delivery(event).dueAt()).isEqualTo(claimedUntil);
    assertThat(webhook.endpoint().health().failingSince()).isNull();
  }

  @Test
  void anAttemptThatIsRecordedTwiceCountsOnce() {
    webhook.publish("a", 1);
    List<ClaimedDelivery.Result> results = resultsWithStatus(webhook.claim(), 500);
    webhook.recordAndClaim(results);
    webhook.recordAndClaim(results);
    assertThat(webhook.endpoint().health().failures()).isEqualTo(1);
  }

  @Test
  void anEndpointThatIsDownGetsOnlyOneRetryAndItsNewestEvent() {
    IntStream.range(0, 30).forEach(i -> webhook.publish("old" + i + "-", 1));
    assertThat(webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 503))).isEmpty();
    assertThat(webhook.hasDueDeliveries()).isFalse();
    webhook.advanceTime(Duration.ofSeconds(30));
    webhook.publish("new", 1);
    List<ClaimedDelivery> probes = webhook.claim();
    assertThat(probes).extracting(ClaimedDelivery::isRetry).containsExactly(true, false);
    assertThat(bodies(probes)).endsWith("new1");
    assertThat(webhook.recordAndClaim(resultsWithStatus(probes.subList(1, 2), 200)))
        .hasSize(16)
        .filteredOn(ClaimedDelivery::isRetry)
        .hasSize(8);
  }

  @Test
  void afterAnHoursOutageAllEventsArriveInOrderWithinHalfAnHour() {
    List<ClaimedDelivery.Result> results = List.of();
    for (int minute = 0; minute < 60; minute++) {
      webhook.publish("o" + minute / 3 + "-", 1 + minute % 3);
      webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 502), new DeliveryWindow(2, 2, 0));
      webhook.advanceTime(Duration.ofMinutes(1));
    }
    webhook.advanceTime(MAX_BACKOFF);
    List<String> arrived = new ArrayList<>();
    while (webhook.hasDueDeliveries() || !results.isEmpty()) {
      List<ClaimedDelivery> claims = webhook.recordAndClaim(results);
      arrived.addAll(bodies(claims));
      results = resultsWithStatus(claims, 200);
    }
    assertThat(arrived).hasSize(60);
    for (int i = 0; i < 20; i++) {
      assertThat(arrived).containsSubsequence("o" + i + "-1", "o" + i + "-2", "o" + i + "-3");
    }
    assertThat(webhook.endpoint().oldestWaitingSince()).isNull();
  }

  @Test
  void a410DisablesTheEndpointAndQueuedEventsAreSentWhenItIsEnabled() {
    webhook.publish("a", 1);
    assertThat(webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 410))).isEmpty();
    assertThat(webhook.endpoint().state()).isEqualTo(Endpoint.State.GONE);
    webhook.publish("b", 1);
    assertThat(webhook.claim()).isEmpty();
    assertThat(webhook.change(EndpointChange.enabledOnly(true)).disabledSince()).isNull();
    assertThat(bodies(webhook.claim())).containsExactly("a1", "b1");
  }

  @Test
  void a410FromThePreviousUrlDoesNotDisableTheEndpoint() {
    webhook.publish("a", 1);
    List<ClaimedDelivery> claims = webhook.claim();
    webhook.change(new EndpointChange(WebhookFixture.URL + "/new", null, null));
    webhook.recordAndClaim(resultsWithStatus(claims, 410));
    assertThat(webhook.endpoint().isEnabled()).isTrue();
  }

  @Test
  void afterThreeDaysAnEventFailsAndUnblocksTheNextEventOfItsOrder() {
    String rejectedEvent = webhook.publish("a", 1);
    webhook.publish("a", 2);
    webhook.publish("b", 1);
    List<ClaimedDelivery> claims = webhook.claim();
    webhook.recordAndClaim(resultsWithStatus(claims.subList(0, 1), 422));
    webhook.recordAndClaim(resultsWithStatus(claims.subList(1, 2), 200));
    webhook.advanceTime(THREE_DAYS.minusHours(1));
    webhook.giveUpOverdue();
    assertThat(webhook.delivery(rejectedEvent).state()).isEqualTo(Delivery.State.WAITING);
    webhook.advanceTime(Duration.ofHours(1));
    webhook.giveUpOverdue();
    webhook.giveUpOverdue();
    assertThat(webhook.delivery(rejectedEvent).state()).isEqualTo(Delivery.State.FAILED);
    assertThat(bodies(webhook.claim())).containsExactly("a2");
    webhook.giveUpOverdue();
    assertThat(webhook.endpoint().oldestWaitingSince()).as("still being sent").isNotNull();
  }

  @Test
  void aFailingEndpointIsDisabledAfterThreeDaysAndUnsubscribedAfterSix() {
    webhook.publish("a", 1);
    webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 500));
    webhook.advanceTime(THREE_DAYS);
    assertThat(
            webhook
                .commit(db -> new EndpointMaintenance(db).summarize(THREE_DAYS))
                .oldestWaitingSeconds())
        .isGreaterThanOrEqualTo(THREE_DAYS.toSeconds());
    webhook.giveUpOverdue();
    assertThat(webhook.endpoint().state()).isEqualTo(Endpoint.State.GIVEN_UP);
    webhook.publish("b", 1);
    assertThat(webhook.endpoint().oldestWaitingSince()).isNotNull();
    webhook.advanceTime(THREE_DAYS);
    webhook.giveUpOverdue();
    webhook.publish("c", 1);
    assertThat(webhook.endpoint().oldestWaitingSince()).isNull();
    webhook.change(EndpointChange.enabledOnly(true));
    webhook.publish("d", 1);
    assertThat(bodies(webhook.claim())).containsExactly("d1");
  }

  @Test
  void nothingIsGivenUpUntilThreeDaysAfterOutboundCallsWereStopped() {
    webhook.publish("a", 1);
    webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 500));
    String unsentEvent = webhook.publish("b", 1);
    webhook.advanceTime(Duration.ofDays(10));
    try {
      webhook.giveUpOverdue(true);
      setLastStop(THREE_DAYS.minusHours(1));
      webhook.giveUpOverdue(false);
      assertThat(webhook.delivery(unsentEvent).state()).isEqualTo(Delivery.State.WAITING);
      assertThat(webhook.endpoint().isEnabled()).isTrue();
    } finally {
      setLastStop(THREE_DAYS.plusHours(1));
    }
    webhook.giveUpOverdue(false);
    assertThat(webhook.delivery(unsentEvent).state()).isEqualTo(Delivery.State.FAILED);
  }

  /** Changes nothing unless a stop was recorded. */
  private void setLastStop(Duration ago) {
    webhook.commit(
        db ->
            db.execute(
                "UPDATE outbound_stop SET seen_at = %s WHERE seen_at IS NOT NULL"
                    .formatted(db.nowPlus(ago.negated()))));
  }

  @Test
  void aTestEventIsAttemptedOnceAndItsFailureDoesNotDisableTheEndpoint() {
    String event =
        webhook
            .commit(
                db -> new EndpointService(db).queueTestEvent(webhook.tenant, webhook.endpointId))
            .eventId();
    webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 500));
    assertThat(webhook.delivery(event).state()).isEqualTo(Delivery.State.FAILED);
    webhook.advanceTime(THREE_DAYS);
    webhook.giveUpOverdue();
    assertThat(webhook.endpoint().isEnabled()).isTrue();
  }

  @Test
  void thePurgeKeepsPendingEventsAndEventuallyRemovesADeletedEndpoint() {
    webhook.publish("a", 1);
    webhook.recordAndClaim(resultsWithStatus(webhook.claim(), 200));
    webhook.publish("b", 1);
    webhook.commit(
        db -> {
          new EndpointService(db).delete(webhook.tenant, webhook.endpointId);
          return null;
        });
    webhook.publish("c", 1);
    assertThat(webhook.claim()).isEmpty();
    assertThat(purgeAfterAWeekAndCountRows()).containsExactly(1L, 1L);
    webhook.giveUpOverdue();
    assertThat(purgeAfterAWeekAndCountRows()).containsExactly(0L, 0L);
  }

  private List<Long> purgeAfterAWeekAndCountRows() {
    webhook.advanceTime(Duration.ofDays(7));
    EndpointMaintenance.purgeRules(Duration.ofDays(7))
        .forEach(rule -> webhook.commit(db -> db.purge(rule, null, 100)));
    return List.of(
        database.number(
            "SELECT COUNT(*) FROM webhook_delivery WHERE endpoint_id = '"
                + webhook.endpointId
                + "'"),
        database.number(
            "SELECT COUNT(*) FROM webhook_endpoint WHERE id = '" + webhook.endpointId + "'"));
  }

  @Test
  void retryAfterPausesTheWholeEndpoint() {
    webhook.publish("a", 1);
    webhook.publish("b", 1);
    List<ClaimedDelivery> claims = webhook.claim();
    Attempt rateLimitedAttempt =
        new Attempt(
            Identifiers.next(),
            claims.get(0).delivery().eventId(),
            Instant.now(),
            5,
            429,
            "",
            Duration.ofSeconds(60));
    webhook.recordAndClaim(List.of(new ClaimedDelivery.Result(claims.get(0), rateLimitedAttempt)));
    webhook.recordAndClaim(resultsWithStatus(claims.subList(1, 2), 500));
    webhook.publish("c", 1);

    webhook.advanceTime(Duration.ofSeconds(40));
    assertThat(webhook.claim()).isEmpty();
    webhook.advanceTime(Duration.ofSeconds(21));
    assertThat(webhook.claim()).isNotEmpty();
  }

  @Test
  void customHeadersAreSentButNeverShownOrCarriedOverToANewUrl() {
    EndpointHeaders headers = new EndpointHeaders("Authorization:hidden");
    assertThat(webhook.change(new EndpointChange(null, null, null, headers)).json().toString())
        .contains("Authorization")
        .doesNotContain("hidden");
    webhook.change(EndpointChange.enabledOnly(true));
    webhook.publish("a", 1);

    assertThat(webhook.claim().get(0).headers()).isEqualTo(headers);
    assertThatThrownBy(
            () -> webhook.change(new EndpointChange(WebhookFixture.URL + "/new", null, null)))
        .isInstanceOf(ProblemException.class);
    assertThat(
            webhook
                .change(
                    new EndpointChange(
                        WebhookFixture.URL + "/new", null, null, EndpointHeaders.NONE))
                .headerNames())
        .isEmpty();
  }
}
