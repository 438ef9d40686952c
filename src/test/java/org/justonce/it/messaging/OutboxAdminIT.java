package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.Pages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.text.Sha256;

/**
 * An operator finds an event that is not sent, keeps it back and lets it go. The relays of two
 * nodes run meanwhile: what waits here waits behind a parked event, which no relay takes.
 */
class OutboxAdminIT {

  private static final String EVENTS = Api.ADMIN + "/outbox-events";
  private static final String REASON = "{\"reason\":\"the subscriber is broken\"}";

  private final String stream = UUID.randomUUID().toString();
  private final String first = UUID.randomUUID().toString();
  private final String second = UUID.randomUUID().toString();
  private final Site site;
  private final Api operator;

  OutboxAdminIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.operator = site.as(Api.OPERATOR);
  }

  @AfterEach
  void leaveNothingThatWaits() {
    site.rows().run("DELETE FROM outbox WHERE stream = ?", stream);
  }

  /** The first is parked from the start, so that no relay is quicker than the test. */
  private void parkedAndBehindIt() {
    site.rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at, parked_at)
            VALUES (?, ?, 1, 'test.first', 'é', now(), now()),
              (?, ?, 2, 'test.second', '{}', now(), NULL)""",
            first,
            stream,
            second,
            stream);
  }

  /** As of a relay that has claimed the stream and was killed. */
  private void claimedByADeadRelay() {
    site.rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at, claimed_by,
              claimed_until)
            VALUES (?, ?, 1, 'test.first', '{}', now(), 'dead', now() + interval '1 hour'),
              (?, ?, 2, 'test.second', '{}', now(), NULL, NULL)""",
            first,
            stream,
            second,
            stream);
  }

  private Call retry(String id) {
    return operator.post(EVENTS + "/" + id + "/retry", REASON);
  }

  private Call park(String id) {
    return operator.post(EVENTS + "/" + id + "/park", REASON);
  }

  private static String outcome(Call call) {
    return call.send().assertStatus(200).json().getString("outcome");
  }

  private JsonObject read(String id) {
    return operator.get(EVENTS + "/" + id).send().assertStatus(200).json();
  }

  private String state(String id) {
    return read(id).getString("state");
  }

  private List<JsonObject> search(String query) {
    return operator.get(EVENTS + "?" + query).send().assertStatus(200).items();
  }

  private List<String> found(String query) {
    return search("stream=" + stream + "&" + query).stream()
        .map(event -> event.getString("id"))
        .toList();
  }

  private List<String> audit(String id) {
    return operator.get(Api.ADMIN + "/audit?target=" + id).send().items().stream()
        .map(
            entry ->
                "%s %s %s"
                    .formatted(
                        entry.getString("actor"),
                        entry.getString("action"),
                        entry.getString("reason")))
        .toList();
  }

  @Test
  void whatAnOperatorParksWaitsAndWhatIsRetriedIsSent() {
    parkedAndBehindIt();
    assertThat(state(second)).isEqualTo("WAITING");
    assertThat(read(second).getString("waitsFor")).isEqualTo(first);
    assertThat(outcome(park(second).key("park-" + second))).isEqualTo("PARKED");
    assertThat(park(second).key("park-" + second).send().isReplay()).isTrue();
    assertThat(outcome(park(second))).isEqualTo("ALREADY_PARKED");
    Answer behind = retry(second).send();
    assertThat(behind.json().getString("outcome")).isEqualTo("BEHIND_PARKED");
    assertThat(behind.json().getString("waitsFor")).isEqualTo(first);
    assertThat(outcome(park(second))).isEqualTo("PARKED");

    assertThat(outcome(retry(first))).isEqualTo("RETRIED");
    await("the first is sent").until(() -> state(first).equals("SENT"));
    sendAnotherStream();
    assertThat(state(second)).as("it is kept back").isEqualTo("PARKED");
    assertThat(read(second).get("waitsFor")).isEqualTo(JsonValue.NULL);

    assertThat(outcome(retry(second))).isEqualTo("RETRIED");
    await("the second is sent").until(() -> state(second).equals("SENT"));
    assertThat(read(second).get("parkedAt")).isEqualTo(JsonValue.NULL);
    assertThat(outcome(retry(second))).isEqualTo("ALREADY_SENT");
    assertThat(outcome(park(second))).isEqualTo("ALREADY_SENT");
    String why = " the subscriber is broken";
    assertThat(audit(second))
        .containsExactly(
            "demo-ops OUTBOX_EVENT_RETRIED" + why,
            "demo-ops OUTBOX_EVENT_PARKED" + why,
            "demo-ops OUTBOX_EVENT_RETRIED" + why,
            "demo-ops OUTBOX_EVENT_PARKED" + why);
  }

  /** Relays have looked at all that waits since. */
  private void sendAnotherStream() {
    String order = site.acme().newOrder();
    await("a later event is sent")
        .until(
            () ->
                site.rows()
                        .count(
                            "SELECT COUNT(*) FROM outbox WHERE stream = ? AND sent_at IS NOT NULL",
                            order)
                    == 1);
  }

  @Test
  @Tag("landing")
  void whatIsKeptBackIsCountedByItselfAndDoesNotAge() {
    parkedAndBehindIt();
    site.rows()
        .run(
            "UPDATE outbox SET created_at = now() - interval '1000 days' WHERE stream = ?", stream);
    await("counted").until(() -> Metrics.of(site).value("justonce_outbox_parked") >= 2);
    await("young")
        .until(
            () ->
                Metrics.of(site).value("justonce_outbox_oldest_waiting_seconds")
                    < Duration.ofDays(999).toSeconds());
  }

  @Test
  void whatARelayHasIsLeftToIt() {
    claimedByADeadRelay();
    JsonObject event = read(first);
    assertThat(event.getString("state")).isEqualTo("BEING_SENT");
    assertThat(event.getString("claimedBy")).isEqualTo("dead");
    assertThat(event.getString("claimedUntil")).isGreaterThan(event.getString("createdAt"));
    for (String id : List.of(first, second)) {
      Answer refused = park(id).send();
      assertThat(refused.summary()).isEqualTo("409 outbox-event-claimed");
      assertThat(outcome(retry(id))).isEqualTo("BEING_SENT");
      assertThat(audit(id)).isEmpty();
    }
    assertThat(found("state=BEING_SENT")).containsExactly(first);
    assertThat(found("state=WAITING")).containsExactly(second);
  }

  @Test
  void eventsAreFoundAndShownWithoutTheirBodies() {
    parkedAndBehindIt();
    JsonObject event = read(first);
    assertThat(event.getInt("payloadBytes")).isEqualTo(2);
    assertThat(event.getString("payloadSha256")).isEqualTo(Sha256.hex("é"));
    assertThat(event.toString()).doesNotContain("é");
    assertThat(event.getString("stream")).isEqualTo(stream);
    assertThat(event.getInt("sequence")).isEqualTo(1);
    assertThat(event.getString("type")).isEqualTo("test.first");
    assertThat(event.getString("parkedAt")).isNotBlank();
    assertThat(event.get("sentAt")).isEqualTo(JsonValue.NULL);
    assertThat(found("")).containsExactlyInAnyOrder(first, second);
    assertThat(found("state=PARKED")).containsExactly(first);
    assertThat(found("type=test.second")).containsExactly(second);
    assertThat(found("type=test.second&state=SENT")).isEmpty();
    assertThat(search("state=PARKED&limit=200"))
        .allSatisfy(one -> assertThat(one.getString("state")).isEqualTo("PARKED"))
        .extracting(one -> one.getString("id"))
        .contains(first);
  }

  @ParameterizedTest
  @CsvSource({"NEWEST, 1", "OLDEST, -1"})
  void pagesLeadThroughASearchOnceInItsOrder(String order, int direction) {
    List<String> ids =
        IntStream.rangeClosed(1, 5).mapToObj(i -> first.substring(0, 35) + i).toList();
    for (int i = 0; i < ids.size(); i++) {
      site.rows()
          .run(
              """
              INSERT INTO outbox (id, stream, sequence, type, payload, created_at, parked_at)
              VALUES (?, ?, %d, 'test', '{}', now(), now())"""
                  .formatted(i + 1),
              ids.get(i),
              stream);
    }
    String path = EVENTS + "?state=PARKED&type=test&limit=2&order=" + order + "&stream=" + stream;
    assertThat(Pages.collect(operator, path, "id"))
        .isEqualTo(
            ids.stream()
                .sorted((one, other) -> direction > 0 ? other.compareTo(one) : one.compareTo(other))
                .toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "state=PARK",
        "state=parked",
        "order=newest",
        "stream=%00",
        "type=x%09y",
        "after=x",
        "limit=0"
      })
  void aWrongParameterIsInvalid(String query) {
    Answer answer = operator.get(EVENTS + "?" + query).send();
    assertThat(answer.summary()).isEqualTo("400 invalid-parameter");
    assertThat(answer.json().getString("detail")).contains(query.substring(0, query.indexOf('=')));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{'reason':''}", "{'reason':1}", "{'reason':'r','x':1}"})
  void aWrongCommandIsRefusedAndNothingIsChanged(String body) {
    parkedAndBehindIt();
    for (String change : List.of("retry", "park")) {
      Answer answer =
          operator.post(EVENTS + "/" + first + "/" + change, body.replace('\'', '"')).send();
      assertThat(answer.summary()).isEqualTo("422 validation-failed");
    }
    assertThat(state(first)).isEqualTo("PARKED");
  }

  @Test
  void whatIsNoEventIsNotFound() {
    for (String id : List.of(UUID.randomUUID().toString(), "x", "%20")) {
      assertThat(
              List.of(
                  operator.get(EVENTS + "/" + id).send().summary(),
                  retry(id).send().summary(),
                  park(id).send().summary()))
          .containsOnly("404 outbox-event-not-found");
    }
  }

  @Test
  void onlyOperatorsMaySeeAndChangeEvents() {
    parkedAndBehindIt();
    for (String caller : new String[] {Api.ACME, Api.GLOBEX, null}) {
      Api other = site.as(caller);
      assertThat(
              List.of(
                  other.get(EVENTS).send().status(),
                  other.get(EVENTS + "/" + first).send().status(),
                  other.post(EVENTS + "/" + first + "/retry", REASON).send().status(),
                  other.post(EVENTS + "/" + second + "/park", REASON).send().status()))
          .containsOnly(caller == null ? 401 : 403);
    }
    assertThat(state(first)).isEqualTo("PARKED");
    assertThat(state(second)).isEqualTo("WAITING");
  }
}
