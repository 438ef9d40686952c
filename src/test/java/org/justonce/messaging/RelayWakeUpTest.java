package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonValue;
import jakarta.transaction.Status;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.OneTransaction;

class RelayWakeUpTest {

  private final OneTransaction transaction = new OneTransaction();
  private final FreshEvents fresh = new FreshEvents(() -> 0);
  private final RelayWakeUp relay = new RelayWakeUp(transaction, fresh);
  private final FreshEvents.Fresh event =
      new FreshEvents.Fresh(
          Outbox.event("order", 1, "order.placed", Instant.EPOCH, JsonValue.EMPTY_JSON_OBJECT), 1);

  @Test
  void aClaimedEventIsHandedOverAfterItsCommit() {
    relay.afterCommit(Optional.of(event));
    assertThat(fresh.take()).isEmpty();

    transaction.end(Status.STATUS_COMMITTED);
    assertThat(fresh.take()).containsExactly(event);
  }

  @ParameterizedTest
  @ValueSource(ints = {Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN})
  void anyOtherEndHandsNothingOver(int outcome) {
    relay.afterCommit(Optional.of(event));
    transaction.end(outcome);

    assertThat(fresh.take()).isEmpty();
  }

  @Test
  void aTransactionThatCanOnlyRollBackGetsNoFurtherFailure() {
    transaction.setRollbackOnly();
    relay.afterCommit(Optional.of(event));
    transaction.end(Status.STATUS_ROLLEDBACK);

    assertThat(fresh.take()).isEmpty();
  }
}
