package org.justonce.messaging.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.sql.StoreProbe;

@Tag("landing")
class StoreOutageTest {

  private static final FailureCause CAUSE = FailureCause.of(new IllegalStateException("down"));

  private final AtomicLong nanos = new AtomicLong();

  /** A database that is reachable as the answers say, one after the other. */
  private static StoreProbe database(Boolean... answers) {
    Queue<Boolean> left = new ArrayDeque<>(List.of(answers));
    return new StoreProbe() {
      @Override
      public boolean isReachable() {
        return left.remove();
      }
    };
  }

  @Test
  void aConsumerWaitsUntilTheDatabaseAnswers() {
    StoreOutage outage =
        new StoreOutage(database(false, false, true), Optional.empty(), nanos::get);
    assertThat(outage.begin().awaitAnswer(CAUSE)).isTrue();
  }

  @Test
  void theLongestWaitEndsIt() {
    StoreOutage outage = new StoreOutage(database(false), Optional.of(Duration.ZERO), nanos::get);
    assertThat(outage.begin().awaitAnswer(CAUSE)).isFalse();
  }

  /** One that takes no writes answers, and each try fails. */
  @Test
  void theLongestWaitIsForAllFailuresOfADeliveryTogether() {
    StoreOutage outage =
        new StoreOutage(
            database(true, true, true), Optional.of(Duration.ofMillis(500)), nanos::get);
    StoreOutage.Wait wait = outage.begin();
    assertThat(wait.awaitAnswer(CAUSE)).isTrue();
    nanos.addAndGet(Duration.ofMillis(500).toNanos());
    assertThat(wait.awaitAnswer(CAUSE)).isFalse();
  }

  @Test
  void anInterruptEndsItAndIsKept() {
    StoreOutage outage = new StoreOutage(database(false), Optional.empty(), nanos::get);
    Thread.currentThread().interrupt();
    assertThat(outage.begin().awaitAnswer(CAUSE)).isFalse();
    assertThat(Thread.interrupted()).isTrue();
  }
}
