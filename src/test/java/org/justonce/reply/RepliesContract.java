package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.TestedMessaging;
import org.justonce.platform.TestDatabase;
import org.justonce.platform.Transactions;

/** Replies wait in the database until a node claims them, on any database. */
abstract class RepliesContract {

  private static final ReplyAddress PARTNER = new ReplyAddress("answers.partner", false, "P-1");

  private final Delivery delivery = new Delivery("orders", UUID.randomUUID().toString(), "{}");
  private Transactions transactions;
  private Replies replies;

  @BeforeEach
  void use(TestDatabase database) {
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
    return replies.claim(Duration.ofHours(1), 10, List.of());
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
              assertThat(reply.message().body()).isEqualTo(body);
            });
    assertThat(claim()).isEmpty();
  }

  @Test
  void aReplyWithoutAnAddressIsDueOnlyWhenARepeatedRequestHasOne() {
    add(Optional.empty(), "{}");
    assertThat(claim()).isEmpty();

    transactions.commit(
        () -> {
          replies.repeat(delivery, PARTNER);
          return null;
        });
    assertThat(claim()).extracting(Reply::to).containsExactly(PARTNER);
  }
}
