package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.messaging.UnusableMessageException;

/** Tests which queues the sender of a JMS request may name for its reply. */
class ReplyQueueNameTest {
  private static final Set<String> APPLICATION_QUEUES = Set.of("test.orders", "DLQ");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test.orders",
        "DLQ",
        "test.orders::test.orders",
        "answers.a, test.orders",
        "queue://test.orders?x=1",
        "justonce.orders",
        "queue://justonce.orders,QM1/answers.a",
        "queue://answers.b./answers.a",
        "topic://justonce%2Eorder-events",
        "answers.a?queueName=test.orders",
        "answers.b",
        "orders.b",
        "answers.ab",
        "answers.a::answers.b"
      })
  void queuesOfTheApplicationOrOfAnotherSenderAreRejected(String name) {
    assertThatThrownBy(() -> ReplyQueueName.check(name, "a", APPLICATION_QUEUES))
        .isInstanceOf(UnusableMessageException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "answers.a, a",
    "answers.a.orders, a",
    "0b9f6c1e-temporary, a",
    "ID:esb.example.org-40123-1-1:1:1, a",
    "answers.b,"
  })
  void ownAndTemporaryQueuesAndUnidentifiedSendersArePermitted(String name, String sender) {
    assertThatCode(() -> ReplyQueueName.check(name, sender, APPLICATION_QUEUES))
        .doesNotThrowAnyException();
  }
}
