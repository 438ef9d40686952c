package org.justonce.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.administration.FailFastSettings;
import org.justonce.idempotency.administration.JpaFailFastSettings;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** When protected operations are closed, and when they open again, on any database. */
@OnEachDatabase
class FailFastSwitchTest {

  private static final int FAILURES = 3;

  private final AtomicLong clock = new AtomicLong();
  private InDatabase settings;
  private FailFastSwitch node;

  /** The settings in the database, whose way to it can be cut. */
  private static final class InDatabase implements FailFastSettings {

    private final TestDatabase database;
    private int failingReads;
    private String failure = "cut";
    private boolean takesChanges = true;
    private Runnable whileReading = () -> {};

    InDatabase(TestDatabase database) {
      this.database = database;
    }

    @Override
    public FailFastSetting read() {
      whileReading.run();
      if (failingReads > 0) {
        failingReads--;
        throw new PersistenceException(failure);
      }
      return database.commit(manager -> new JpaFailFastSettings(manager).read());
    }

    @Override
    public void proveWritable() {
      if (!takesChanges) {
        throw new PersistenceException("read only");
      }
      database.run(manager -> new JpaFailFastSettings(manager).proveWritable());
    }

    @Override
    public void change(FailFastMode mode, String reason, String changedBy) {
      database.run(manager -> new JpaFailFastSettings(manager).change(mode, reason, changedBy));
    }
  }

  @BeforeEach
  void use(TestDatabase database) {
    settings = new InDatabase(database);
    node = nodeOn(settings);
  }

  private FailFastSwitch nodeOn(InDatabase itsSettings) {
    return new FailFastSwitch(itsSettings, FAILURES, clock::get);
  }

  @AfterEach
  void open() {
    settings.database.execute("DELETE FROM fail_fast_switch");
    settings.database.execute("INSERT INTO fail_fast_switch (id, mode) VALUES (1, 'AUTOMATIC')");
  }

  private void assertOpen() {
    assertThat(node.causes()).isEmpty();
    assertThatCode(node::requireOpen).doesNotThrowAnyException();
  }

  private void assertClosedFor(FailFastCause... causes) {
    assertThat(node.causes()).containsExactly(causes);
    assertThatThrownBy(node::requireOpen)
        .isInstanceOfSatisfying(
            ProblemException.class,
            refused -> {
              assertThat(refused.problem().type()).isEqualTo(CommonProblem.IDEMPOTENCY_UNAVAILABLE);
              assertThat(refused.problem().detail()).isEqualTo(causes[0].detail());
            });
  }

  @Test
  void itIsClosedUntilItHasReadWhatWasSet() {
    assertClosedFor(FailFastCause.UNREADABLE);
    node.look();
    assertOpen();
    assertThat(node.setting().orElseThrow().mode()).isEqualTo(FailFastMode.AUTOMATIC);
    assertThat(node.setting().orElseThrow().changedBy()).isEmpty();
  }

  @Test
  void whatOperatorsSetHoldsOnEveryNodeAtItsNextLook() {
    FailFastSwitch other = nodeOn(settings);
    node.look();
    other.look();
    other.change(FailFastMode.CLOSED, "provider is down", "olga");
    assertOpen();
    node.look();
    assertClosedFor(FailFastCause.MANUAL);
    FailFastSetting set = node.setting().orElseThrow();
    assertThat(set.reason()).contains("provider is down");
    assertThat(set.changedBy()).contains("olga");
    assertThat(set.changedAt()).isPresent();

    other.change(FailFastMode.AUTOMATIC, "it is back", "oleg");
    node.look();
    assertOpen();
    assertThat(node.setting().orElseThrow().changedBy()).contains("oleg");
  }

  @Test
  void aRowOfFailuresTripsIt() {
    node.look();
    fail(FAILURES - 1);
    assertOpen();
    fail(1);
    assertClosedFor(FailFastCause.STORE_FAILURES);
  }

  @Test
  void aCallThatWorksEndsTheRow() {
    node.look();
    fail(FAILURES - 1);
    node.storeWorked();
    fail(FAILURES - 1);
    assertOpen();
  }

  private void fail(int times) {
    for (int i = 0; i < times; i++) {
      node.storeFailed();
    }
  }

  @Test
  void itOpensByItselfWhenTheStoreTakesChangesAgain() {
    node.look();
    fail(FAILURES);
    settings.takesChanges = false;
    node.look();
    assertClosedFor(FailFastCause.STORE_FAILURES);
    settings.takesChanges = true;
    node.look();
    assertOpen();
    fail(FAILURES - 1);
    assertOpen();
  }

  @Test
  void openingByItselfNeverClearsWhatAnOperatorHasSet() {
    node.look();
    fail(FAILURES);
    node.change(FailFastMode.CLOSED, "maintenance", "olga");
    settings.takesChanges = false;
    node.look();
    assertClosedFor(FailFastCause.MANUAL, FailFastCause.STORE_FAILURES);
    settings.takesChanges = true;
    node.look();
    assertClosedFor(FailFastCause.MANUAL);
    node.look();
    assertClosedFor(FailFastCause.MANUAL);
  }

  @Test
  void oneDeadConnectionIsNoReasonToClose() {
    node.look();
    settings.failingReads = 1;
    node.look();
    assertOpen();
  }

  @Test
  void whatCannotBeReadCountsAsClosed() {
    node.look();
    settings.failingReads = 2;
    node.look();
    assertClosedFor(FailFastCause.UNREADABLE);
    node.look();
    assertOpen();
  }

  @Test
  void anEmptyPoolClosesItOnlyIfThatLasts() {
    node.look();
    settings.failure = "IJ000655: No managed connections available";

    for (int drought = 0; drought < 2; drought++) {
      settings.failingReads = Integer.MAX_VALUE;
      node.look();
      clock.addAndGet(Duration.ofSeconds(29).toNanos());
      node.look();
      assertOpen();

      clock.addAndGet(Duration.ofSeconds(1).toNanos());
      node.look();
      assertClosedFor(FailFastCause.UNREADABLE);
      settings.failingReads = 0;
      node.look();
    }
  }

  @Test
  void aMissingRowCountsAsClosed() {
    node.look();
    settings.database.execute("DELETE FROM fail_fast_switch");
    node.look();
    assertClosedFor(FailFastCause.UNREADABLE);
  }

  /** The database may take the question and never answer. */
  @Test
  void aLookThatGetsNoAnswerClosesInTheEnd() {
    node.look();
    settings.whileReading =
        () -> {
          assertOpen();
          clock.addAndGet(Duration.ofSeconds(5).toNanos());
          assertOpen();
          clock.incrementAndGet();
          assertClosedFor(FailFastCause.UNREADABLE);
        };
    node.look();
    assertOpen();
  }
}
