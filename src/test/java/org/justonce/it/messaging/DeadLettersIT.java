package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.Pages;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.messaging.deadletter.PausedRedrive;
import org.justonce.text.Sha256;

/** What operators see of messages that the broker has given up, and how they send them again. */
@Tag("proof")
class DeadLettersIT {

  private static final String ORIGINAL_QUEUE = "_AMQ_ORIG_QUEUE";
  private static final String DUPLICATE_ID = "_AMQ_DUPL_ID";
  private static final String POISON = "poison";

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site site;
  private final Api operator;
  @AutoClose private final PaymentQueue queue;
  @AutoClose private final PaymentQueue dead;

  DeadLettersIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.onDerby();
    this.operator = site.as(Api.OPERATOR);
    this.queue = site.queue();
    this.dead = PaymentQueue.at(site.server().setup().brokerUrl(), PaymentQueue.DEAD);
  }

  private List<JsonObject> walk(int limit) {
    List<JsonObject> seen = new ArrayList<>();
    String path = Api.DEAD_LETTERS + "?limit=" + limit;
    while (path != null) {
      Answer page = operator.get(path).send();
      assertThat(page.status()).as(page.text()).isEqualTo(200);
      List<JsonObject> items = page.items();
      assertThat(items).hasSizeLessThanOrEqualTo(limit);
      seen.addAll(items);
      path = page.header("Link").map(DeadLettersIT::next).orElse(null);
    }
    return seen;
  }

  private static String next(String link) {
    URI uri = URI.create(link.substring(1, link.indexOf('>')));
    return uri.getRawPath() + "?" + uri.getRawQuery();
  }

  private Optional<JsonObject> find(String messageId) {
    return walk(200).stream()
        .filter(letter -> letter.getString("messageId").equals(messageId))
        .findFirst();
  }

  /** The only dead letter of that message, when there is one. */
  private JsonObject awaitListed(String messageId) {
    await(messageId + " among the dead letters").until(() -> find(messageId).isPresent());
    return find(messageId).orElseThrow();
  }

  /** The next death of a message that was listed before. */
  private JsonObject awaitListedAnew(JsonObject before) {
    String messageId = before.getString("messageId");
    await(messageId + " dead again")
        .until(
            () ->
                find(messageId)
                    .filter(letter -> !letter.getString("id").equals(before.getString("id")))
                    .isPresent());
    return find(messageId).orElseThrow();
  }

  private Message awaitDead(String messageId) {
    await(messageId + " in the DLQ").until(() -> queue.deadMessages().contains(messageId));
    return deadMessage(messageId);
  }

  private Message deadMessage(String messageId) {
    return queue.dead().stream()
        .filter(message -> PaymentQueue.id(message).equals(messageId))
        .findFirst()
        .orElseThrow();
  }

  private void awaitTaken(String messageId) {
    await(messageId + " in the inbox")
        .until(
            () ->
                site.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id = ?", messageId)
                    == 1);
  }

  private long failures(String messageId) {
    return site.rows()
        .count("SELECT COUNT(*) FROM message_failure WHERE message_id = ?", messageId);
  }

  private Answer redrive(JsonObject letter) {
    return operator.redrive(letter.getString("id")).send();
  }

  private static String outcome(Answer answer) {
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return answer.json().getString("outcome");
  }

  @Test
  void aDeadLetterTellsWhereItDiedWhatItSaysAndWhyItFailed() {
    Instant before = Instant.now().minus(Duration.ofMinutes(5));
    queue.send(id, Settlement.of("x").withAmount(-1).asEvent());
    JsonObject listed = awaitListed(id);
    Answer read = operator.get(Api.DEAD_LETTERS + "/" + listed.getString("id")).send();
    assertThat(read.json()).isEqualTo(listed);
    assertThat(listed.getString("queue")).isEqualTo("justonce.payment-results");
    assertThat(listed.getString("orderId")).isEqualTo("x");
    assertThat(listed.getString("brokersId")).startsWith("ID:");
    assertThat(listed.getString("text")).contains("\"amountMinor\":-1");
    assertThat(listed.getInt("textLength")).isEqualTo(listed.getString("text").length());
    assertThat(listed.getBoolean("persistent")).isTrue();
    assertThat(listed.isNull("expiredAt")).isTrue();
    assertThat(Instant.parse(listed.getString("sentAt"))).isAfter(before);
    JsonObject failure = listed.getJsonObject("failure");
    assertThat(failure.getString("reason")).contains("data.amountMinor");
    assertThat(failure.getInt("deliveryCount")).isEqualTo(ServerSetup.FEW_ATTEMPTS);
    assertThat(Instant.parse(failure.getString("failedAt"))).isAfter(before);
  }

  @Test
  void aLongTextIsCutShorterInTheListThanByItself() {
    queue.send(id, "é".repeat(1_023) + "😀".repeat(40_000));
    JsonObject listed = awaitListed(id);
    assertThat(listed.getString("text")).isEqualTo("é".repeat(1_023));
    assertThat(listed.getInt("textLength")).isEqualTo(81_023);
    JsonObject read = operator.get(Api.DEAD_LETTERS + "/" + listed.getString("id")).send().json();
    assertThat(read.getString("text")).startsWith("é".repeat(1_023) + "😀😀").hasSize(65_535);
    assertThat(outcome(redrive(listed))).isEqualTo("REDRIVEN");
    assertThat(awaitListedAnew(listed).getInt("textLength")).isEqualTo(81_023);
  }

  @Test
  void aMessageWithoutTextIsShownAndSentAgainAsItIs() throws JMSException {
    byte[] bytes = {0, 1, (byte) 0xff};
    queue.send(
        id,
        jms -> {
          var message = jms.createBytesMessage();
          try {
            message.writeBytes(bytes);
          } catch (JMSException e) {
            throw new IllegalStateException(e);
          }
          return message;
        });
    JsonObject listed = awaitListed(id);
    assertThat(listed.isNull("text")).isTrue();
    assertThat(outcome(redrive(listed))).isEqualTo("REDRIVEN");
    awaitListedAnew(listed);
    assertThat(deadMessage(id).getBody(byte[].class)).isEqualTo(bytes);
  }

  @Test
  void pagesLeadThroughAllDeadLettersOnceThoseThatDiedFirstFirst() {
    List<String> ids = IntStream.range(0, 5).mapToObj(i -> id + "-" + i).toList();
    for (String each : ids) {
      queue.send(each, POISON);
      awaitDead(each);
    }
    List<String> seen = walk(2).stream().map(letter -> letter.getString("id")).toList();
    assertThat(new HashSet<>(seen)).hasSameSizeAs(seen);
    assertThat(walk(3).stream().map(letter -> letter.getString("messageId")).toList())
        .containsSubsequence(ids);
  }

  @Test
  void allDeathsOfOneMessageAreFoundByItsIdAndNoOther() {
    String other = id + "-other";
    for (String each : List.of(id, other, id)) {
      queue.send(each, POISON);
      awaitDead(each);
    }
    await("both").until(() -> withId(id, 200).json().getJsonArray("items").size() == 2);
    Answer first = withId(id, 1);
    Answer second = operator.get(next(first.header("Link").orElseThrow())).send();
    assertThat(second.header("Link")).isEmpty();
    assertThat(List.of(first, second))
        .extracting(page -> page.json().getJsonArray("items").getJsonObject(0))
        .allSatisfy(letter -> assertThat(letter.getString("messageId")).isEqualTo(id))
        .doesNotHaveDuplicates();
    assertThat(withId(id + "-x", 200).text()).isEqualTo("{\"items\":[]}");
  }

  private Answer withId(String messageId, int limit) {
    return operator
        .get(Api.DEAD_LETTERS + "?messageId=" + messageId + "&limit=" + limit)
        .send()
        .assertStatus(200);
  }

  @Test
  void aPageBehindOneThatIsGoneBeginsAtTheFrontAndLeavesNoneOut() {
    for (String each : List.of(id + "-1", id + "-2")) {
      queue.send(each, POISON);
      awaitDead(each);
    }
    JsonObject last = find(id + "-1").orElseThrow();
    dead.send(id, Settlement.of(site.acme().newOrder()).asEvent());
    JsonObject gone = awaitListed(id);
    redrive(gone);
    awaitTaken(id);
    String front = operator.get(Api.DEAD_LETTERS + "?limit=3").send().text();
    assertThat(after(gone, 3).text()).isEqualTo(front);
    assertThat(after(last, 200).items())
        .extracting(letter -> letter.getString("messageId"))
        .contains(id + "-2")
        .doesNotContain(id + "-1");
  }

  private Answer after(JsonObject letter, int limit) {
    return operator
        .get(Api.DEAD_LETTERS + "?limit=" + limit + "&after=" + letter.getString("id"))
        .send();
  }

  @Test
  void aDeadLetterThatItsSenderHasBrokenHidesNoOther() throws JMSException {
    queue.send(
        jms -> jms.createTextMessage(POISON),
        producer -> producer.setProperty("_AMQ_ACTUAL_EXPIRY", "abc").setProperty("own", id));
    queue.send(id, POISON);
    JsonObject letter = awaitListed(id);
    assertThat(outcome(redrive(letter))).isEqualTo("REDRIVEN");
    awaitListedAnew(letter);
    assertThat(operator.post(Api.DEAD_LETTERS + "/redrive?limit=1").send().status()).isEqualTo(200);
  }

  @Test
  void aRedrivenMessageKeepsWhatItsSenderHasSaidAndLosesWhatTheBrokerHasNoted()
      throws JMSException {
    Message sent =
        awaitDead(
            queue.send(
                jms -> jms.createTextMessage(POISON),
                producer ->
                    producer
                        .setProperty("own", "text")
                        .setProperty("number", 7L)
                        .setProperty("flag", true)
                        .setProperty(DUPLICATE_ID, id)
                        .setProperty("JMSXGroupID", "group")
                        .setJMSType("settlement")
                        .setJMSCorrelationID("correlation-" + id)
                        .setPriority(7)
                        .setTimeToLive(Duration.ofHours(1).toMillis())
                        .setDeliveryMode(DeliveryMode.NON_PERSISTENT)));
    String messageId = sent.getJMSMessageID();
    JsonObject listed = awaitListed(messageId);
    assertThat(listed.getString("type")).isEqualTo("settlement");
    assertThat(listed.getString("correlationId")).isEqualTo("correlation-" + id);
    assertThat(listed.getInt("priority")).isEqualTo(7);
    assertThat(listed.getBoolean("persistent")).isFalse();

    assertThat(outcome(redrive(listed))).isEqualTo("REDRIVEN");
    awaitListedAnew(listed);
    Message again = deadMessage(messageId);
    assertThat(again.getJMSMessageID()).isNotEqualTo(messageId);
    assertThat(again.getStringProperty("messageId")).isEqualTo(messageId);
    assertThat(again.getBody(String.class)).isEqualTo(POISON);
    assertThat(again.getObjectProperty("own")).isEqualTo("text");
    assertThat(again.getObjectProperty("number")).isEqualTo(7L);
    assertThat(again.getObjectProperty("flag")).isEqualTo(true);
    assertThat(again.getJMSType()).isEqualTo("settlement");
    assertThat(again.getJMSCorrelationID()).isEqualTo("correlation-" + id);
    assertThat(again.getJMSPriority()).isEqualTo(7);
    assertThat(again.getJMSDeliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
    assertThat(again.getJMSExpiration()).isZero();
    assertThat(properties(again)).doesNotContain(DUPLICATE_ID, "JMSXGroupID");
    assertThat(again.getLongProperty("_AMQ_ORIG_MESSAGE_ID"))
        .isNotEqualTo(sent.getLongProperty("_AMQ_ORIG_MESSAGE_ID"));
    assertThat(failures(messageId)).isOne();
    assertThat(failures(again.getJMSMessageID())).isZero();
  }

  private static List<String> properties(Message message) throws JMSException {
    List<String> names = new ArrayList<>();
    for (Enumeration<?> e = message.getPropertyNames(); e.hasMoreElements(); ) {
      names.add((String) e.nextElement());
    }
    return names;
  }

  @Test
  void whatTheBrokerWouldDropAsADuplicateArrivesWhenItIsSentAgain() throws JMSException {
    String order = site.acme().newOrder();
    queue.send(
        jms -> jms.createTextMessage("{\"type\":\"first\"}"),
        producer -> producer.setProperty("messageId", id + "-1").setProperty(DUPLICATE_ID, id));
    awaitTaken(id + "-1");
    dead.send(
        jms -> jms.createTextMessage(Settlement.of(order).asEvent()),
        producer -> producer.setProperty("messageId", id).setProperty(DUPLICATE_ID, id));
    assertThat(outcome(redrive(awaitListed(id)))).isEqualTo("REDRIVEN");
    awaitTaken(id);
    assertThat(site.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void aMessageThatHasTakenEffectMeanwhileIsADuplicateAndItsFailureIsForgotten() {
    String order = site.acme().newOrder();
    Settlement payment = Settlement.of(order);
    queue.send(id, payment.asEvent());
    awaitTaken(id);
    dead.send(id, payment.asEvent());
    noteFailure(id, payment.asEvent());
    JsonObject letter = awaitListed(id);
    assertThat(letter.getJsonObject("failure").getString("reason")).isEqualTo("of the tests");
    assertThat(outcome(redrive(letter))).isEqualTo("REDRIVEN");
    await("forgotten").until(() -> failures(id) == 0);
    assertThat(find(id)).isEmpty();
    assertThat(site.rows().payments(order)).isOne();
    assertThat(outcome(redrive(letter))).as("known by the inbox").isEqualTo("NOT_DEAD");
  }

  private void noteFailure(String messageId, String body) {
    site.rows()
        .run(
            """
            INSERT INTO message_failure
            (consumer, message_id, body_hash, delivery_count, reason, failed_at)
            VALUES ('payment-results', ?, ?, 3, 'of the tests', CURRENT_TIMESTAMP)""",
            messageId,
            Sha256.hex(body));
  }

  @Test
  void aMessageWithoutAnyIdIsListedAndTakesEffectOnceWhenItIsSentAgain() {
    String order = site.acme().newOrder();
    Settlement payment = Settlement.of(order);
    queue.sendWithoutAnyId(payment.asEvent());
    await("listed").until(() -> withText(payment.providerRef()).isPresent());
    JsonObject letter = withText(payment.providerRef()).orElseThrow();
    assertThat(letter.isNull("brokersId")).isTrue();
    assertThat(letter.getString("messageId")).startsWith("no-id-");
    assertThat(letter.getJsonObject("failure").getString("reason")).contains("no id");

    assertThat(outcome(redrive(letter))).isEqualTo("REDRIVEN");
    await("paid").until(() -> site.acme().statusOf(order).equals("PAID"));
    await("forgotten").until(() -> failures(letter.getString("messageId")) == 0);
    assertThat(site.rows().payments(order)).isOne();
    assertThat(withText(payment.providerRef())).isEmpty();
    assertThat(redrive(letter).summary()).isEqualTo("404 dead-letter-not-found");
  }

  private Optional<JsonObject> withText(String part) {
    return walk(200).stream()
        .filter(letter -> !letter.isNull("text") && letter.getString("text").contains(part))
        .findFirst();
  }

  @Test
  void theFailuresOfAMessageWhoseIdCannotBeUsedStayOneRow() {
    String unusable = id + "x".repeat(256);
    queue.send(unusable, POISON);
    awaitDead(unusable);
    String name = "unusable-id-" + Sha256.hex(unusable).substring(0, 32);
    JsonObject first = awaitListed(name);
    assertThat(outcome(redrive(first))).isEqualTo("REDRIVEN");
    JsonObject second = awaitListedAnew(first);
    assertThat(second.getJsonObject("failure").getString("reason")).contains("too long");
    assertThat(outcome(redrive(second))).isEqualTo("REDRIVEN");
    awaitListedAnew(second);
    assertThat(failures(name)).isOne();
    assertThat(failures(second.getString("brokersId"))).isZero();
    assertThat(queue.deadMessages()).containsOnlyOnce(unusable);
  }

  @Test
  void aMessageThatHasExpiredTakesEffectWhenItIsSentAgain() throws JMSException {
    String order = site.acme().newOrder();
    long expiry = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    dead.send(
        jms -> jms.createTextMessage(Settlement.of(order).asEvent()),
        producer ->
            producer
                .setProperty("messageId", id)
                .setProperty(ORIGINAL_QUEUE, "justonce.payment-results")
                .setProperty("_AMQ_ACTUAL_EXPIRY", expiry)
                .setTimeToLive(Duration.ofHours(1).toMillis()));
    JsonObject letter = awaitListed(id);
    assertThat(letter.getString("expiredAt")).isEqualTo("2026-01-01T00:00:00Z");
    assertThat(letter.isNull("failure")).isTrue();
    assertThat(outcome(redrive(letter))).isEqualTo("REDRIVEN");
    await("paid").until(() -> site.acme().statusOf(order).equals("PAID"));
  }

  @Test
  void deadLettersOfOtherApplicationsAreNeitherShownNorTaken() throws JMSException {
    String order = site.acme().newOrder();
    String brokersId =
        dead.send(
            jms -> jms.createTextMessage(Settlement.of(order).asEvent()),
            producer ->
                producer
                    .setProperty("messageId", id)
                    .setProperty(ORIGINAL_QUEUE, "justonce.payment-results-of-others"));
    awaitDead(id);
    assertThat(find(id)).isEmpty();
    String forged =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(
                "[\"%s\",null,\"%s\"]".formatted(brokersId, id).getBytes(StandardCharsets.UTF_8));
    assertThat(operator.get(Api.DEAD_LETTERS + "/" + forged).send().summary())
        .isEqualTo("404 dead-letter-not-found");
    assertThat(operator.redrive(forged).send().summary()).isEqualTo("404 dead-letter-not-found");
    String unheardOf =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(
                "[\"%s\",null,\"%s\\u0000\"]"
                    .formatted(brokersId, "n".repeat(2000))
                    .getBytes(StandardCharsets.UTF_8));
    assertThat(operator.redrive(unheardOf).send().summary()).isEqualTo("404 dead-letter-not-found");
    assertThat(queue.deadMessages()).contains(id);
    assertThat(site.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
  }

  @Test
  void ofTwoOperatorsAtOnceOneSendsTheMessageAgainAndTheOtherIsToldSo() throws JMSException {
    try (Gate gate = bed.gate()) {
      queue.send(
          jms -> jms.createTextMessage(POISON),
          producer ->
              producer
                  .setProperty("messageId", id)
                  .setProperty(PausedRedrive.GATE, gate.file().toString()));
      JsonObject letter = awaitListed(id);
      CompletableFuture<Answer> first = operator.redrive(letter.getString("id")).sendAsync();
      await().until(() -> site.inside("redrive", id) == 1);
      assertThat(outcome(redrive(letter))).isEqualTo("NOT_DEAD");
      assertThat(find(id)).isEmpty();
      gate.open();
      assertThat(outcome(first.join())).isEqualTo("REDRIVEN");
      awaitListedAnew(letter);
    }
    assertThat(site.inside("redrive", id)).isOne();
    assertThat(queue.deadMessages()).containsOnlyOnce(id);
  }

  @Test
  void operatorsWhoRaceSendEachMessageOnce() {
    for (int round = 0; round < 5; round++) {
      String messageId = id + "-" + round;
      queue.send(messageId, POISON);
      JsonObject letter = awaitListed(messageId);
      List<CompletableFuture<Answer>> rivals =
          IntStream.range(0, 4)
              .mapToObj(i -> operator.redrive(letter.getString("id")).sendAsync())
              .toList();
      assertThat(rivals.stream().map(CompletableFuture::join).map(DeadLettersIT::outcome))
          .containsOnlyOnce("REDRIVEN");
      awaitListedAnew(letter);
    }
    site.awaitAllTaken(queue, "behind-" + id.substring(8));
    assertThat(queue.deadMessages().stream().filter(each -> each.startsWith(id)))
        .doesNotHaveDuplicates()
        .hasSize(5);
  }

  @Test
  void aRedriveThatFailsLeavesTheMessageDeadAndItsKeyFree() throws JMSException {
    try (Gate mended = bed.gate()) {
      queue.send(
          jms -> jms.createTextMessage(POISON),
          producer ->
              producer
                  .setProperty("messageId", id)
                  .setProperty(PausedRedrive.FAILURE, mended.file().toString()));
      JsonObject letter = awaitListed(id);
      UnaryOperator<Call> keyed = call -> call.key(id);
      for (int i = 0; i < ServerSetup.FEW_ATTEMPTS + 1; i++) {
        Answer failed = keyed.apply(operator.redrive(letter.getString("id"))).send();
        assertThat(failed.summary()).isEqualTo("503 broker-unavailable");
        assertThat(failed.json().getBoolean("retryable")).isTrue();
        assertThat(failed.json().getString("keyAction")).isEqualTo("reuse");
        assertThat(failed.header("Retry-After")).isPresent();
        assertThat(find(id)).contains(letter);
        assertThat(queue.deadMessages()).containsOnlyOnce(id);
      }
      mended.open();
      Answer first = keyed.apply(operator.redrive(letter.getString("id"))).send();
      assertThat(outcome(first)).isEqualTo("REDRIVEN");
      Answer replay = keyed.apply(operator.redrive(letter.getString("id"))).send();
      assertThat(replay.isReplay()).isTrue();
      assertThat(replay.body()).isEqualTo(first.body());
      awaitListedAnew(letter);
    }
  }

  @Test
  void allAreSentAgainOnceThoseThatDiedFirstFirstAndTheAnswerTellsWhetherThereAreMore() {
    for (String each : List.of(id + "-1", id + "-2")) {
      queue.send(each, POISON);
      awaitDead(each);
    }
    List<JsonObject> before = walk(200);
    Answer one = operator.post(Api.DEAD_LETTERS + "/redrive?limit=1").send();
    assertThat(one.text()).isEqualTo("{\"redriven\":1,\"more\":true}");
    awaitListedAnew(before.get(0));
    assertThat(find(before.get(1).getString("messageId"))).contains(before.get(1));
  }

  @Test
  void whoHasTriedToSendAgainIsInTheAuditLogWhateverTheIdNames() {
    queue.send(id, POISON);
    redrive(awaitListed(id));
    assertThat(newestInAuditLog()).isEqualTo(tuple("demo-ops", "DEAD_LETTER_REDRIVEN", id));
    String name = id + "\\n[forged]\\u0000" + "n".repeat(600);
    String unknown = "[\"ID:nobody\",null,\"" + name + "\"]";
    Answer refused =
        operator
            .redrive(
                Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(unknown.getBytes(StandardCharsets.UTF_8)))
            .send();
    assertThat(refused.summary()).isEqualTo("404 dead-letter-not-found");
    String noted = (id + " [forged] " + "n".repeat(600)).substring(0, 512);
    assertThat(newestInAuditLog()).isEqualTo(tuple("demo-ops", "DEAD_LETTER_REDRIVEN", noted));
    operator.post(Api.DEAD_LETTERS + "/redrive?limit=1").send();
    assertThat(newestInAuditLog()).isEqualTo(tuple("demo-ops", "DEAD_LETTERS_REDRIVEN", null));
  }

  @Test
  void whyOneHasSentThemAgainIsInTheAuditLogIfOneHasSaidSo() {
    queue.send(id, POISON);
    String again = Api.DEAD_LETTERS + "/" + awaitListed(id).getString("id") + "/redrive";
    assertThat(operator.post(again, "{\"reason\":\"it is mended\"}").key(id).send().status())
        .isEqualTo(200);
    assertThat(newestReason()).isEqualTo("it is mended");
    operator.post(again, "{\"reason\":null}").send();
    assertThat(newestReason()).isNull();
    String all = Api.DEAD_LETTERS + "/redrive?limit=1";
    assertThat(operator.post(all, "{\"reason\":\"all of them\"}").send().status()).isEqualTo(200);
    assertThat(newestReason()).isEqualTo("all of them");
    for (String path : List.of(again, all)) {
      assertThat(operator.post(path, "reason").send().summary()).isEqualTo("400 malformed-request");
      for (String body : List.of("{\"reason\":\"\"}", "{\"reason\":1}", "{\"because\":\"so\"}")) {
        assertThat(operator.post(path, body).send().summary()).isEqualTo("422 validation-failed");
      }
    }
    assertThat(newestReason()).as("nothing was tried").isEqualTo("all of them");
  }

  private String newestReason() {
    return operator
        .get(Api.ADMIN + "/audit?limit=1")
        .send()
        .json()
        .getJsonArray("items")
        .getJsonObject(0)
        .getString("reason", null);
  }

  private List<JsonObject> found(String list, String query) {
    return operator.get(Api.ADMIN + "/" + list + "?" + query).send().assertStatus(200).items();
  }

  @Test
  void aMessageIsFoundAmongTheFailuresUntilItHasTakenEffectAndThenInTheInbox() {
    Settlement payment = Settlement.of(site.acme().newOrder());
    queue.send(id, POISON);
    awaitListed(id);
    JsonObject failure = found("message-failures", "messageId=" + id).get(0);
    assertThat(failure.getString("consumer")).isEqualTo("payment-results");
    assertThat(failure.getInt("deliveryCount")).isEqualTo(ServerSetup.FEW_ATTEMPTS);
    assertThat(failure.getString("reason")).isNotBlank();
    assertThat(failure.getString("bodySha256")).isEqualTo(Sha256.hex(POISON));
    String failedAt = failure.getString("failedAt");
    String ofIt = "messageId=" + id + "&consumer=payment-results";
    assertThat(found("message-failures", ofIt + "&failedBefore=" + failedAt)).isEmpty();
    assertThat(found("message-failures", ofIt + "&failedAfter=2020-01-01T00:00:00Z")).hasSize(1);
    assertThat(found("inbox-entries", "messageId=" + id)).isEmpty();

    String good = id + "-good";
    queue.send(good, payment.asEvent());
    awaitTaken(good);
    assertThat(found("message-failures", "messageId=" + good)).isEmpty();
    JsonObject entry = found("inbox-entries", "messageId=" + good).get(0);
    assertThat(entry.getString("consumer")).isEqualTo("payment-results");
    assertThat(entry.getString("bodySha256")).isEqualTo(Sha256.hex(payment.asEvent()));
    assertThat(
            found(
                "inbox-entries",
                "messageId=" + good + "&receivedAfter=" + entry.getString("receivedAt")))
        .isEmpty();
    assertThat(found("inbox-entries", "messageId=" + good + "&consumer=others")).isEmpty();
    assertThat(found("inbox-entries", "consumer=payment-results&limit=1")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"inbox-entries", "message-failures"})
  void thePagesOfMessagesLeadOnAndAreForOperatorsAlone(String list) {
    for (int i = 0; i < 3; i++) {
      String messageId = id + "-" + i;
      noteFailure(messageId, POISON);
      site.rows()
          .run(
              """
              INSERT INTO inbox (consumer, message_id, body_hash, received_at)
              VALUES (?, ?, 'none', CURRENT_TIMESTAMP)""",
              id,
              messageId);
    }
    String path = Api.ADMIN + "/" + list;
    String query = list.startsWith("inbox") ? "?limit=2&consumer=" + id : "?limit=2";
    Answer first = operator.get(path + query).send();
    Answer second = operator.get(Pages.next(first.header("Link").orElseThrow())).send();
    List<JsonObject> seen = new ArrayList<>();
    for (Answer page : List.of(first, second)) {
      seen.addAll(page.items());
    }
    assertThat(seen).hasSizeGreaterThanOrEqualTo(3).doesNotHaveDuplicates();
    for (String wrong : List.of("limit=0", "after=x", "consumer=x%09y", "messageId=x%09y")) {
      assertThat(operator.get(path + "?" + wrong).send().summary())
          .isEqualTo("400 invalid-parameter");
    }
    String time = list.startsWith("inbox") ? "receivedAfter" : "failedBefore";
    assertThat(operator.get(path + "?" + time + "=yesterday").send().json().getString("detail"))
        .contains(time);
    assertThat(site.acme().get(path).send().summary()).isEqualTo("403 forbidden");
    assertThat(site.as(null).get(path).send().summary()).isEqualTo("401 unauthenticated");
  }

  private Tuple newestInAuditLog() {
    JsonObject newest =
        operator
            .get(Api.ADMIN + "/audit?limit=1")
            .send()
            .json()
            .getJsonArray("items")
            .getJsonObject(0);
    return tuple(
        newest.getString("actor"), newest.getString("action"), newest.getString("target", null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "limit=0",
        "limit=201",
        "limit=x",
        "after=x",
        "after=WzEsMiwzXQ",
        "messageId=x%09y"
      })
  void aWrongParameterOfTheListIsInvalid(String query) {
    assertThat(operator.get(Api.DEAD_LETTERS + "?" + query).send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  @Test
  void aWrongLimitOfARedriveOfAllIsInvalidAndNothingIsSent() {
    assertThat(operator.post(Api.DEAD_LETTERS + "/redrive?limit=0").send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no-id",
        "ID:1",
        "[null,null,'a']",
        "['ID:1',null]",
        "['ID:1',1.5,'a']",
        "[1,2,3]",
        "{}",
        "['ID:nobody',null,'never-seen']",
        "['ID:nobody'' OR 1=1',null,'never-seen']",
        "[null,9000000000000000000,'\\u0000']"
      })
  void whatIsNoDeadLetterIsNotFound(String text) {
    String unknown =
        text.startsWith("[") || text.startsWith("{")
            ? Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
            : text;
    assertThat(operator.get(Api.DEAD_LETTERS + "/" + unknown).send().summary())
        .isEqualTo("404 dead-letter-not-found");
    assertThat(operator.redrive(unknown).send().summary()).isEqualTo("404 dead-letter-not-found");
  }

  @Test
  void onlyOperatorsMaySeeAndSendAgain() throws JMSException {
    queue.send(id, POISON);
    String letter = awaitListed(id).getString("id");
    for (Api other : List.of(site.acme(), site.globex())) {
      assertThat(calls(other, letter))
          .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("403 forbidden"));
    }
    assertThat(calls(site.as(null), letter))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("401 unauthenticated"));
    assertThat(((TextMessage) deadMessage(id)).getText()).isEqualTo(POISON);
    assertThat(find(id).orElseThrow().getString("id")).isEqualTo(letter);
  }

  private static List<Answer> calls(Api api, String letter) {
    return List.of(
        api.get(Api.DEAD_LETTERS).send(),
        api.get(Api.DEAD_LETTERS + "/" + letter).send(),
        api.redrive(letter).send(),
        api.post(Api.DEAD_LETTERS + "/redrive").send());
  }
}
