package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.dialect.SqlQuery;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.TestedMessaging;

/** Tests how JMS replies are stored until a node claims them for sending. */
@OnEachDatabase
class RepliesTest {

  private static final ReplyAddress ADDRESS =
      new ReplyAddress("answers.partner", false, Correlation.by("P-1"));

  private final Delivery delivery = new Delivery("orders", UUID.randomUUID().toString(), "{}");
  private Transactions transactions;
  private Replies replies;

  @BeforeEach
  void setUp(TestDatabase database) {
    transactions = new Transactions(database);
    replies =
        transactions.proxyOf(
            Replies.class,
            new Replies(
                transactions.entityManager, transactions.database, Transactions.noOpEvent()));
  }

  private void storeReply(Optional<ReplyAddress> address, String body) {
    transactions.commit(
        () ->
            TestedMessaging.inbox(transactions)
                .once(
                    delivery,
                    () -> {
                      replies.add(delivery, address, 201, body);
                      return true;
                    }));
  }

  private List<Reply> claim() {
    return claim(List.of(), List.of(new ReplyAppended(delivery.consumer(), delivery.messageId())));
  }

  private List<Reply> claim(List<String> skippedDestinations, List<ReplyAppended> localReplies) {
    return replies.claim(Duration.ofHours(1), 10, skippedDestinations, localReplies);
  }

  private List<Reply> claimOnAnotherNode() {
    return claim(List.of(), List.of());
  }

  private boolean isReservedForReceivingNode() {
    String sql = "SELECT asked_at, due_at FROM reply WHERE message_id = ?";
    SqlQuery<Duration> reservedFor =
        new SqlQuery<>(
            sql,
            row ->
                Duration.between(row.getTimestamp(1).toInstant(), row.getTimestamp(2).toInstant()));
    return transactions
            .commit(() -> transactions.database.read(reservedFor, delivery.messageId()))
            .get(0)
            .toSeconds()
        >= 9;
  }

  @Test
  void aReplyIsReservedForTheReceivingNodeUnlessThatNodeSkipsItsDestination() {
    storeReply(Optional.of(ADDRESS), "{}");
    assertThat(isReservedForReceivingNode()).isTrue();
    replies.stopSending(claim());
    repeatRequest(ADDRESS);
    assertThat(isReservedForReceivingNode()).isTrue();

    ReplyAppended localReply = new ReplyAppended(delivery.consumer(), delivery.messageId());
    assertThat(claim(List.of(ADDRESS.destination()), List.of(localReply))).isEmpty();

    assertThat(claimOnAnotherNode()).extracting(Reply::address).containsExactly(ADDRESS);
  }

  @Test
  void aNewReplyIsDueAtOnceAndIsClaimedOnce() {
    String body = "\"" + "é".repeat(40_000) + "\"";
    storeReply(Optional.of(ADDRESS), body);

    assertThat(claim())
        .singleElement()
        .satisfies(
            reply -> {
              assertThat(reply.address()).isEqualTo(ADDRESS);
              assertThat(reply.message().body()).isEqualTo(body);
            });
    assertThat(claimOnAnotherNode()).isEmpty();
  }

  @Test
  void aReplyWithoutAnAddressIsDueOnlyWhenARepeatedRequestHasOne() {
    storeReply(Optional.empty(), "{}");
    assertThat(claim()).isEmpty();

    repeatRequest(ADDRESS);
    assertThat(claim()).extracting(Reply::address).containsExactly(ADDRESS);
  }

  static List<Correlation> correlations() {
    return List.of(
        Correlation.by("padded\0\0"),
        Correlation.by("x".repeat(1_000)),
        new Correlation("00ff80", true, null),
        new Correlation("ID:1", false, "P-1"));
  }

  @ParameterizedTest
  @MethodSource("correlations")
  void anyCorrelationIsStoredAsItIs(Correlation correlation) {
    ReplyAddress address = new ReplyAddress("answers.partner", false, correlation);
    storeReply(Optional.of(address), "{}");
    assertThat(claim()).extracting(Reply::address).containsExactly(address);
    repeatRequest(ADDRESS);
    repeatRequest(address);
    assertThat(claim()).extracting(Reply::address).containsExactly(address);
  }

  @Test
  void aCorrelationIdWrittenByAnEarlierReleaseReplacesTheStoredCorrelation() {
    storeReply(
        Optional.of(new ReplyAddress("answers.partner", false, new Correlation("00", true, null))),
        "{}");
    transactions.commit(
        () ->
            transactions.database.execute(
                "UPDATE reply SET correlation_id = 'P-1', asked = asked + 1 WHERE message_id = ?",
                delivery.messageId()));
    assertThat(claim()).extracting(Reply::address).containsExactly(ADDRESS);
  }

  @Test
  void aReplyHasItsRequestsMessageIdAndSaysWhenItIsRepeated() {
    storeReply(Optional.of(ADDRESS), "{}");
    Map<String, ?> first = claim().getFirst().message().properties();
    repeatRequest(ADDRESS);
    Map<String, ?> second = claim().getFirst().message().properties();

    assertThat(first.get("messageId")).isEqualTo(delivery.messageId());
    assertThat(second.get("messageId")).isEqualTo(delivery.messageId());
    assertThat(first).doesNotContainKey("justonceRepeated");
    assertThat(second).containsKey("justonceRepeated");
  }

  /** These are the forms that release 1.3.0 stores. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id":"P-1","bytes":false,"secondId":"ID:1","otherId":null,"messageId":"P-1"} | ID:1
          {"id":"P-1","bytes":false,"secondId":null,"otherId":"ID:1","messageId":"P-1"} | ID:1
          {"id":"ID:1","bytes":false,"secondId":null,"otherId":"P-1","messageId":"P-1"} | ID:1
          {"id":"P-1","bytes":false,"secondId":null,"otherId":null,"messageId":"P-1"}   | P-1
          {"id":"C-1","bytes":false,"secondId":null,"otherId":null,"messageId":"P-1"}   | C-1
          """)
  void aStoredReplyIsSentUnderTheIdThatItsRequestChoseOrElseUnderTheJmsMessageId(
      String stored, String correlationId) {
    storeReply(Optional.of(ADDRESS), "{}");
    transactions.commit(
        () ->
            transactions.database.execute(
                "UPDATE reply SET correlation = ? WHERE message_id = ?",
                stored,
                delivery.messageId()));

    assertThat(claim())
        .extracting(reply -> reply.message().headers().correlationId())
        .containsExactly(correlationId);
  }

  /** Release 1.3.0 needs these fields, and reads them only if the two counts are equal. */
  @Test
  void theCorrelationIsStoredInTheFormThatOtherNodesRead() {
    SqlQuery<String> correlation =
        new SqlQuery<>(
            "SELECT correlation FROM reply WHERE message_id = ? AND correlation_asked = asked",
            row -> row.getString(1));
    storeReply(Optional.of(ADDRESS), "{}");
    assertThat(
            transactions.commit(
                () -> transactions.database.read(correlation, delivery.messageId())))
        .containsExactly("{\"id\":\"P-1\",\"bytes\":false,\"messageId\":null}");

    repeatRequest(new ReplyAddress("answers.partner", false, new Correlation("00", true, "P-1")));
    assertThat(
            transactions.commit(
                () -> transactions.database.read(correlation, delivery.messageId())))
        .containsExactly("{\"id\":\"00\",\"bytes\":true,\"messageId\":\"P-1\"}");
  }

  @Test
  void aReplyIsPendingForItsFirstRequesterUntilItIsSent() {
    ReplyAddress other = new ReplyAddress("answers.partner", false, Correlation.by("P-2"));
    storeReply(Optional.of(ADDRESS), "{}");
    assertThat(storedReply().isPendingForOtherRequester(ADDRESS)).isFalse();
    assertThat(storedReply().isPendingForOtherRequester(other)).isTrue();
    replies.stopSending(claim());
    assertThat(storedReply().isPendingForOtherRequester(other)).isFalse();
  }

  private Reply storedReply() {
    return transactions.commit(() -> replies.lock(delivery)).orElseThrow();
  }

  private void repeatRequest(ReplyAddress address) {
    transactions.commit(
        () -> {
          replies.scheduleResend(delivery, address);
          return null;
        });
  }
}
