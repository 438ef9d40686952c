package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.endpoint.Line.answered;
import static org.justonce.endpoint.Line.bodies;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ProblemException;
import org.justonce.platform.Rivals;

/** What endpoints are promised, on any database. Time passes by moving the rows' times back. */
abstract class DeliveriesContract extends ResendsContract {

  private static final Duration THREE_DAYS = Duration.ofDays(3);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(30);

  @Test
  void anEndpointHearsOfItsTenantAndItsTypesAlone() {
    line.tell("another tenant", "a", 1, "order.placed");
    line.tell(line.tenant, "b", 1, "order.expired");
    assertThat(line.hasWork()).isFalse();
    line.tell("c", 1);
    assertThat(line.hasWork()).isTrue();
    assertThat(bodies(line.claim())).containsExactly("c1");
    assertThat(line.hasWork()).isFalse();

    line.change(new EndpointChange(null, List.of("order.expired"), null));
    line.tell("d", 1);
    line.tell(line.tenant, "d", 2, "order.expired");
    assertThat(bodies(line.claim())).containsExactly("d2");
  }

  @Test
  void anEventThatFailsHoldsUpItsOwnOrderAlone() {
    String first = line.tell("a", 1);
    line.tell("a", 2);
    List<ClaimedDelivery> sent = line.claim();
    assertThat(bodies(sent)).containsExactly("a1");
    line.tell("b", 1);
    assertThat(bodies(line.turn(answered(sent, 500)))).containsExactly("b1");
    line.tell("a", 3);
    line.pass(Duration.ofSeconds(2));
    sent = line.claim();
    assertThat(sent).extracting(one -> one.delivery().eventId()).containsExactly(first);
    sent = line.turn(answered(sent, 204));
    assertThat(bodies(sent)).containsExactly("a2");
    assertThat(bodies(line.turn(answered(sent, 299)))).containsExactly("a3");
    Endpoint endpoint = line.endpoint();
    List<Attempt> tries = line.in(db -> new EndpointQueries(db).attempts(endpoint, first, null, 9));
    assertThat(tries).extracting(Attempt::answer).containsExactly("said 204", "said 500");
  }

  @Test
  void nodesThatClaimAtOnceNeverGetTheSameEvent() throws Exception {
    IntStream.range(0, 40).forEach(i -> line.tell("o" + i + "-", 1));
    try (Rivals nodes = new Rivals()) {
      assertThat(nodes.race(4, this::claimAll).stream().flatMap(List::stream))
          .hasSize(40)
          .doesNotHaveDuplicates();
    }
  }

  private List<String> claimAll() {
    List<String> claimed = new ArrayList<>();
    while (line.hasWork()) {
      claimed.addAll(bodies(line.claim()));
    }
    return claimed;
  }

  @Test
  void manyEventsThatAreRefusedDoNotKeepAGoodOneWaiting() {
    IntStream.range(0, 50).forEach(i -> line.tell("refused" + i + "-", 1));
    line.tell("good", 1);
    List<ClaimedDelivery> sent = line.claim();
    while (!sent.isEmpty() && !bodies(sent).contains("good1")) {
      sent = line.turn(answered(sent, 500));
    }
    assertThat(bodies(sent)).contains("good1");
  }

  @Test
  void whatADeadNodeHadClaimedIsSentByAnotherAndItsLateFailureChangesNothing() {
    String event = line.tell("a", 1);
    List<ClaimedDelivery> ofTheFirst = line.claim();
    assertThat(line.claim()).isEmpty();
    line.pass(DeliveryRulesTest.USUAL.claimDuration());
    assertThat(bodies(line.claim())).containsExactly("a1");
    Instant claimedUntil = line.delivery(event).dueAt();
    line.turn(answered(ofTheFirst, 500));
    assertThat(line.delivery(event).dueAt()).isEqualTo(claimedUntil);
    assertThat(line.endpoint().health().failingSince()).isNull();
  }

  @Test
  void aTryThatIsRecordedTwiceCountsOnce() {
    line.tell("a", 1);
    List<ClaimedDelivery.Result> done = answered(line.claim(), 500);
    line.turn(done);
    line.turn(done);
    assertThat(line.endpoint().health().failures()).isEqualTo(1);
  }

  @Test
  void anEndpointThatIsDownGetsTwoProbesOfWhichOneIsItsNewestEvent() {
    IntStream.range(0, 30).forEach(i -> line.tell("old" + i + "-", 1));
    assertThat(line.turn(answered(line.claim(), 503))).isEmpty();
    assertThat(line.hasWork()).isFalse();
    line.pass(Duration.ofSeconds(30));
    line.tell("new", 1);
    List<ClaimedDelivery> probes = line.claim();
    assertThat(probes).extracting(ClaimedDelivery::isRetry).containsExactly(true, false);
    assertThat(bodies(probes)).endsWith("new1");
    assertThat(line.turn(answered(probes.subList(1, 2), 200)))
        .hasSize(16)
        .filteredOn(ClaimedDelivery::isRetry)
        .hasSize(8);
  }

  @Test
  void aShopThatWasDownForAnHourHasAllInOrderHalfAnHourLater() {
    List<ClaimedDelivery.Result> done = List.of();
    for (int minute = 0; minute < 60; minute++) {
      line.tell("o" + minute / 3 + "-", 1 + minute % 3);
      line.turn(answered(line.claim(), 502), new DeliveryWindow(2, 2, 0));
      line.pass(Duration.ofMinutes(1));
    }
    line.pass(LONGEST_PAUSE);
    List<String> arrived = new ArrayList<>();
    while (line.hasWork() || !done.isEmpty()) {
      List<ClaimedDelivery> sent = line.turn(done);
      arrived.addAll(bodies(sent));
      done = answered(sent, 200);
    }
    assertThat(arrived).hasSize(60);
    for (int i = 0; i < 20; i++) {
      assertThat(arrived).containsSubsequence("o" + i + "-1", "o" + i + "-2", "o" + i + "-3");
    }
    assertThat(line.endpoint().oldestWaitingSince()).isNull();
  }

  @Test
  void a410SwitchesItOffAndWhatHappensMeanwhileFollowsWhenItIsEnabled() {
    line.tell("a", 1);
    assertThat(line.turn(answered(line.claim(), 410))).isEmpty();
    assertThat(line.endpoint().state()).isEqualTo(Endpoint.State.GONE);
    line.tell("b", 1);
    assertThat(line.claim()).isEmpty();
    assertThat(line.change(EndpointChange.switching(true)).offSince()).isNull();
    assertThat(bodies(line.claim())).containsExactly("a1", "b1");
  }

  @Test
  void a410OfTheUrlBeforeDoesNotSwitchTheNewOneOff() {
    line.tell("a", 1);
    List<ClaimedDelivery> sent = line.claim();
    line.change(new EndpointChange(Line.URL + "/new", null, null));
    line.turn(answered(sent, 410));
    assertThat(line.endpoint().isEnabled()).isTrue();
  }

  @Test
  void afterThreeDaysAnEventIsGivenUpAndTheNextOfItsOrderGetsItsTurn() {
    String refused = line.tell("a", 1);
    line.tell("a", 2);
    line.tell("b", 1);
    List<ClaimedDelivery> sent = line.claim();
    line.turn(answered(sent.subList(0, 1), 422));
    line.turn(answered(sent.subList(1, 2), 200));
    line.pass(THREE_DAYS.minusHours(1));
    line.keepUp();
    assertThat(line.delivery(refused).state()).isEqualTo(Delivery.State.WAITING);
    line.pass(Duration.ofHours(1));
    line.keepUp();
    line.keepUp();
    assertThat(line.delivery(refused).state()).isEqualTo(Delivery.State.FAILED);
    assertThat(bodies(line.claim())).containsExactly("a2");
    line.keepUp();
    assertThat(line.endpoint().oldestWaitingSince()).as("its try may end").isNotNull();
  }

  @Test
  void threeDaysWithoutASuccessSwitchItOffAndThreeMoreEndItsCollecting() {
    line.tell("a", 1);
    line.turn(answered(line.claim(), 500));
    line.pass(THREE_DAYS);
    assertThat(line.in(db -> new Upkeep(db).survey(THREE_DAYS)).oldestWaitingSeconds())
        .isGreaterThanOrEqualTo(THREE_DAYS.toSeconds());
    line.keepUp();
    assertThat(line.endpoint().state()).isEqualTo(Endpoint.State.GIVEN_UP);
    line.tell("b", 1);
    assertThat(line.endpoint().oldestWaitingSince()).isNotNull();
    line.pass(THREE_DAYS);
    line.keepUp();
    line.tell("c", 1);
    assertThat(line.endpoint().oldestWaitingSince()).isNull();
    line.change(EndpointChange.switching(true));
    line.tell("d", 1);
    assertThat(bodies(line.claim())).containsExactly("d1");
  }

  @Test
  void aTestEventIsTriedOnceAndItsFailureSwitchesNothingOff() {
    String event =
        line.in(db -> new EndpointService(db).queueTestEvent(line.tenant, line.id)).eventId();
    line.turn(answered(line.claim(), 500));
    assertThat(line.delivery(event).state()).isEqualTo(Delivery.State.FAILED);
    line.pass(THREE_DAYS);
    line.keepUp();
    assertThat(line.endpoint().isEnabled()).isTrue();
  }

  @Test
  void thePurgeLeavesWhatWaitsAndInTheEndNothingOfADeletedEndpoint() {
    line.tell("a", 1);
    line.turn(answered(line.claim(), 200));
    line.tell("b", 1);
    line.in(
        db -> {
          new EndpointService(db).delete(line.tenant, line.id);
          return null;
        });
    line.tell("c", 1);
    assertThat(line.claim()).isEmpty();
    assertThat(rowsAfterAWeek()).containsExactly(1L, 1L);
    line.keepUp();
    assertThat(rowsAfterAWeek()).containsExactly(0L, 0L);
  }

  private List<Long> rowsAfterAWeek() {
    line.pass(Duration.ofDays(7));
    Upkeep.purgeRules(Duration.ofDays(7)).forEach(rule -> line.in(db -> db.purge(rule, null, 100)));
    return List.of(
        database.number(
            "SELECT COUNT(*) FROM webhook_delivery WHERE endpoint_id = '" + line.id + "'"),
        database.number("SELECT COUNT(*) FROM webhook_endpoint WHERE id = '" + line.id + "'"));
  }

  @Test
  void anEndpointThatAsksForAMinuteGetsNothingForAMinute() {
    line.tell("a", 1);
    line.tell("b", 1);
    List<ClaimedDelivery> sent = line.claim();
    Attempt limited =
        new Attempt(
            Identifiers.next(),
            sent.get(0).delivery().eventId(),
            Instant.now(),
            5,
            429,
            "",
            Duration.ofSeconds(60));
    line.turn(List.of(new ClaimedDelivery.Result(sent.get(0), limited)));
    line.turn(answered(sent.subList(1, 2), 500));
    line.tell("c", 1);

    line.pass(Duration.ofSeconds(40));
    assertThat(line.claim()).isEmpty();
    line.pass(Duration.ofSeconds(21));
    assertThat(line.claim()).isNotEmpty();
  }

  @Test
  void headersAreSentButNotShownAndFollowNoNewUrl() {
    EndpointHeaders headers = new EndpointHeaders("Authorization:hidden");
    assertThat(line.change(new EndpointChange(null, null, null, headers)).json().toString())
        .contains("Authorization")
        .doesNotContain("hidden");
    line.change(EndpointChange.switching(true));
    line.tell("a", 1);

    assertThat(line.claim().get(0).headers()).isEqualTo(headers);
    assertThatThrownBy(() -> line.change(new EndpointChange(Line.URL + "/new", null, null)))
        .isInstanceOf(ProblemException.class);
    assertThat(
            line.change(new EndpointChange(Line.URL + "/new", null, null, EndpointHeaders.NONE))
                .headerNames())
        .isEmpty();
  }
}
