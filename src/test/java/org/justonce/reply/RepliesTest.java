package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.TestedMessaging;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.TestDatabase;
import org.justonce.platform.Transactions;

/** Replies wait in the database until a node claims them, on any database. */
@OnEachDatabase
class RepliesTest {

  private static final ReplyAddress PARTNER =
      new ReplyAddress("answers.partner", false, Correlation.by("P-1"));

  private final Delivery delivery = new Delivery("orders", UUID.randomUUID().toString(), "{}");
  private Transactions transactions;
  private Replies replies;

  @BeforeEach
  void setUp(TestDatabase database) {
    transactions = new Transactions(database);
    replies =
        transactions.managed(
            Replies.class,
            new Replies(
                transactions.entityManager, transactions.database, Transactions.unobserved()));
  }

  private void add(Optional<ReplyAddress> to, String body) {
    transactions.commit(
        () ->
            TestedMessaging.inbox(transactions)
                .once(
                    delivery,
                    () -> {
                      replies.add(delivery, to, 201, body);
                      return true;
                    }));
  }

  private List<Reply> claim() {
    return claim(List.of(), List.of(new ReplyAppended(delivery.consumer(), delivery.messageId())));
  }

  private List<Reply> claim(List<String> skippedDestinations, List<ReplyAppended> local) {
    return replies.claim(Duration.ofHours(1), 10, skippedDestinations, local);
  }

  private List<Reply> claimOnAnotherNode() {
    return claim(List.of(), List.of());
  }

  private boolean isReservedForReceivingNode() {
    String due = "SELECT asked_at, due_at FROM reply WHERE message_id = ?";
    SqlQuery<Duration> headStart =
        new SqlQuery<>(
            due,
            row ->
                Duration.between(row.getTimestamp(1).toInstant(), row.getTimestamp(2).toInstant()));
    return transactions
            .commit(() -> transactions.database.read(headStart, delivery.messageId()))
            .get(0)
            .toSeconds()
        >= 9;
  }

  @Test
  void aReplyIsReservedForTheReceivingNodeUnlessThatNodeSkipsItsDestination() {
    add(Optional.of(PARTNER), "{}");
    assertThat(isReservedForReceivingNode()).isTrue();
    replies.stopSending(claim());
    repeat(PARTNER);
    assertThat(isReservedForReceivingNode()).isTrue();

    ReplyAppended local = new ReplyAppended(delivery.consumer(), delivery.messageId());
    assertThat(claim(List.of(PARTNER.destination()), List.of(local))).isEmpty();

    assertThat(claimOnAnotherNode()).extracting(Reply::to).containsExactly(PARTNER);
  }

  @Test
  void aNewReplyIsDueAtOnceAndIsClaimedOnce() {
    String body = "\"" + "é".repeat(40_000) + "\"";
    add(Optional.of(PARTNER), body);

    assertThat(claim())
        .singleElement()
        .satisfies(
            reply -> {
              assertThat(reply.to()).isEqualTo(PARTNER);
              assertThat(reply.messages().get(0).body()).isEqualTo(body);
            });
    assertThat(claimOnAnotherNode()).isEmpty();
  }

  @Test
  void aReplyWithoutAnAddressIsDueOnlyWhenARepeatedRequestHasOne() {
    add(Optional.empty(), "{}");
    assertThat(claim()).isEmpty();

    repeat(PARTNER);
    assertThat(claim()).extracting(Reply::to).containsExactly(PARTNER);
  }

  static List<Correlation> correlations() {
    return List.of(
        Correlation.by("padded\0\0"),
        Correlation.by("x".repeat(1_000)),
        new Correlation("00ff80", true, null, null, null),
        new Correlation("P-1", false, "ID:1", null, "P-1"),
        new Correlation("P-1", false, null, "ID:1", "P-1"));
  }

  @ParameterizedTest
  @MethodSource("correlations")
  void anyCorrelationIsStoredAsItIs(Correlation correlation) {
    ReplyAddress to = new ReplyAddress("answers.partner", false, correlation);
    add(Optional.of(to), "{}");
    assertThat(claim()).extracting(Reply::to).containsExactly(to);
    repeat(PARTNER);
    repeat(to);
    assertThat(claim()).extracting(Reply::to).containsExactly(to);
  }

  @Test
  void aRequestThatANodeOfAnEarlierReleaseRepeatsHasItsOwnCorrelation() {
    add(
        Optional.of(
            new ReplyAddress(
                "answers.partner", false, new Correlation("00", true, null, null, null))),
        "{}");
    transactions.commit(
        () ->
            transactions.database.execute(
                "UPDATE reply SET correlation_id = 'P-1', asked = asked + 1 WHERE message_id = ?",
                delivery.messageId()));
    assertThat(claim()).extracting(Reply::to).containsExactly(PARTNER);
  }

  @Test
  void aReplyIsOwedToItsFirstRequesterUntilItIsSent() {
    ReplyAddress other = new ReplyAddress("answers.partner", false, Correlation.by("P-2"));
    add(Optional.of(PARTNER), "{}");
    assertThat(stored().isPendingForOtherRequester(PARTNER)).isFalse();
    assertThat(stored().isPendingForOtherRequester(other)).isTrue();
    replies.stopSending(claim());
    assertThat(stored().isPendingForOtherRequester(other)).isFalse();
  }

  private Reply stored() {
    return transactions.commit(() -> replies.lock(delivery)).orElseThrow();
  }

  private void repeat(ReplyAddress to) {
    transactions.commit(
        () -> {
          replies.scheduleResend(delivery, to);
          return null;
        });
  }
}
