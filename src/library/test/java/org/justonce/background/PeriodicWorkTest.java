package org.justonce.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import jakarta.jms.JMSRuntimeException;
import jakarta.persistence.PersistenceException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.LoggedLines;
import org.justonce.log.Outage;

class PeriodicWorkTest {

  private static final Duration SHORT = Duration.ofMillis(1);

  @AutoClose private final LoggedLines log = new LoggedLines(PeriodicWork.class);
  @AutoClose private final LoggedLines outages = new LoggedLines(Outage.class);
  private final PeriodicWork work = new PeriodicWork(Thread::new);

  private List<String> lines(Level level) {
    return log.records().stream()
        .filter(line -> line.getLevel().equals(level))
        .map(line -> line.getMessage().replaceFirst("^\\[trace=[0-9a-f]{32}] ", ""))
        .toList();
  }

  @AfterEach
  void end() {
    work.stop();
  }

  @Test
  void workRunsAgainAndAgain() {
    AtomicInteger runs = new AtomicInteger();
    work.every(SHORT, "count", runs::incrementAndGet);
    await().until(() -> runs.get() >= 3);
    assertThat(log.records()).isEmpty();
  }

  @Test
  void theFirstRunIsOnePeriodAfterTheStart() {
    AtomicInteger late = new AtomicInteger();
    AtomicInteger runs = new AtomicInteger();
    work.every(Duration.ofDays(1), "late", late::incrementAndGet);
    work.every(SHORT, "count", runs::incrementAndGet);
    await().until(() -> runs.get() >= 3);
    assertThat(late).hasValue(0);
  }

  @Test
  void workThatLastsDelaysNoOther() {
    CountDownLatch end = new CountDownLatch(1);
    AtomicInteger runs = new AtomicInteger();
    AtomicInteger inside = new AtomicInteger();
    for (int i = 0; i < 2; i++) {
      work.every(
          SHORT,
          "long",
          () -> {
            inside.incrementAndGet();
            await().forever().until(() -> end.getCount() == 0);
          });
    }
    work.every(SHORT, "count", runs::incrementAndGet);
    await().until(() -> inside.get() == 2 && runs.get() >= 3);
    assertThat(inside).as("runs of one work do not overlap").hasValue(2);
    end.countDown();
  }

  @Test
  void aFailedRunIsTriedAgainAndLoggedOnceForEachOutage() {
    AtomicInteger runs = new AtomicInteger();
    AtomicBoolean broken = new AtomicBoolean(true);
    work.every(
        SHORT,
        "fragile",
        () -> {
          runs.incrementAndGet();
          if (broken.get()) {
            throw new IllegalStateException("as expected");
          }
        });
    await().until(() -> runs.get() >= 5);
    assertThat(lines(Level.WARNING)).containsExactly("fragile failed; retrying");
    assertThat(log.records().get(0).getThrown()).hasMessage("as expected");

    broken.set(false);
    await().until(() -> !lines(Level.INFO).isEmpty());
    broken.set(true);
    await().until(() -> lines(Level.WARNING).size() == 2);
    assertThat(lines(Level.INFO)).containsExactly("fragile works again");
  }

  /**
   * A lost connection has many SQLStates; the database comes back read-only, then without a grant.
   */
  @Test
  void aRejectionByTheDatabaseIsLoggedOnceAlsoAfterOtherFailures() {
    List<String> states = List.of("57P01", "08006", "25006", "25006", "42501", "08001", "42501");
    AtomicInteger runs = new AtomicInteger();
    work.every(
        SHORT,
        "relay",
        () -> {
          String state = states.get(runs.getAndIncrement() % states.size());
          throw new IllegalStateException(state, new SQLException(state, state));
        });
    await().until(() -> runs.get() > states.size());

    assertThat(log.records())
        .extracting(line -> line.getThrown().getMessage())
        .containsExactly("42501");
    assertThat(outages.messages())
        .anyMatch(line -> line.contains("The database is unavailable: SQLState 57P01"))
        .anyMatch(line -> line.contains("SQLState 25006"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"database", "broker"})
  void anOutageIsOneLineAtItsBeginningAndOneWhenAllWorkHasResumed(String system) {
    RuntimeException failure =
        system.equals("database")
            ? new PersistenceException(new SQLException("Connection refused", "08001"))
            : new JMSRuntimeException("Lost", null, new ConnectException("Connection refused"));
    AtomicInteger working = new AtomicInteger();
    List<AtomicInteger> runs = Stream.generate(AtomicInteger::new).limit(3).toList();
    for (AtomicInteger count : runs) {
      work.every(
          SHORT,
          "job",
          () -> {
            count.incrementAndGet();
            if (runs.indexOf(count) >= working.get()) {
              throw failure;
            }
          });
    }
    awaitMoreRuns(runs);
    working.set(2);
    awaitMoreRuns(runs);
    assertThat(outages.records()).hasSize(1);
    working.set(3);
    awaitMoreRuns(runs);

    assertThat(outages.messages())
        .satisfiesExactly(
            first -> assertThat(first).contains(system + " is unavailable: ", "Connection refused"),
            last -> assertThat(last).containsPattern(system + " is available again after \\d+ s"));
    assertThat(outages.records()).allMatch(line -> line.getThrown() == null);
    assertThat(log.records()).isEmpty();
  }

  @Test
  void aRunThatHasHungSinceAnOutageBeginsNoNewOne() {
    RuntimeException lost = new PersistenceException(new SQLException("Timed out", "08006"));
    List<AtomicInteger> runs = List.of(new AtomicInteger(), new AtomicInteger());
    work.every(
        SHORT,
        "hung",
        () -> {
          if (runs.get(0).incrementAndGet() == 1) {
            await().until(() -> outages.records().size() == 2);
            throw lost;
          }
        });
    await().until(() -> runs.get(0).get() == 1);
    work.every(
        SHORT,
        "quick",
        () -> {
          if (runs.get(1).incrementAndGet() == 1) {
            throw lost;
          }
        });
    awaitMoreRuns(runs);

    assertThat(outages.records()).hasSize(2);
    assertThat(log.records()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"55000", "53400", "58P01"})
  void aRejectedStatementIsReportedWithItsCauseAndIsNoOutage(String state) {
    AtomicBoolean isBroken = new AtomicBoolean(true);
    work.every(SHORT, "healthy", () -> {});
    work.every(
        SHORT,
        "posting",
        () -> {
          if (isBroken.get()) {
            throw new PersistenceException(new SQLException("ERROR: the cause\nHint", state));
          }
        });

    await().until(() -> !work.failing().isEmpty());
    assertThat(work.failing())
        .isEqualTo(Map.of("posting", "SQLState " + state + ", ERROR: the cause"));
    assertThat(outages.records()).isEmpty();
    assertThat(lines(Level.WARNING)).containsExactly("posting failed; retrying");
    isBroken.set(false);
    await().until(() -> work.failing().isEmpty());
  }

  @Test
  void aJobsOwnSentenceIsReportedWithoutTheExceptionsName() {
    work.every(
        SHORT,
        "rights",
        () -> {
          throw new IllegalStateException("The user lacks a right");
        });

    await().until(() -> !work.failing().isEmpty());
    assertThat(work.failing()).containsEntry("rights", "The user lacks a right");
  }

  @Test
  void aDatabaseThatTakesNoConnectionsIsAnOutage() {
    work.every(
        SHORT,
        "relay",
        () -> {
          throw new PersistenceException(
              new SQLException("FATAL: database is not currently accepting connections", "55000"));
        });

    await().until(() -> work.failing().containsKey("relay"));
    assertThat(outages.messages()).singleElement().asString().contains("database is unavailable");
  }

  @Test
  void twoFailedRunsInARowAreNotReported() {
    AtomicInteger runs = new AtomicInteger();
    AtomicBoolean wasReported = new AtomicBoolean();
    work.every(
        SHORT,
        "flaky",
        () -> {
          wasReported.compareAndSet(false, !work.failing().isEmpty());
          if (runs.incrementAndGet() % 3 != 0) {
            throw new IllegalStateException("as expected");
          }
        });

    await().until(() -> runs.get() > 9);
    assertThat(wasReported).isFalse();
  }

  @Test
  void rareWorkIsReportedAfterOneFailureUnlessAnOutageCausedIt() {
    for (String state : List.of("08006", "42501")) {
      WakeUp atStart = new WakeUp();
      atStart.now();
      work.every(
          Duration.ofHours(1),
          "purge " + state,
          () -> {
            throw new PersistenceException(new SQLException("as expected", state));
          },
          atStart);
    }

    await().until(() -> lines(Level.WARNING).size() == 2);
    assertThat(work.failing()).containsOnlyKeys("purge 42501");
  }

  private static void awaitMoreRuns(List<AtomicInteger> runs) {
    for (AtomicInteger count : runs) {
      int before = count.get();
      await().until(() -> count.get() > before + 2);
    }
  }

  @Test
  void anErrorDoesNotEndTheScheduleEither() {
    AtomicInteger runs = new AtomicInteger();
    work.every(
        SHORT,
        "fragile",
        () -> {
          runs.incrementAndGet();
          throw new NoClassDefFoundError("as expected");
        });
    await().until(() -> runs.get() >= 3);
  }

  @Test
  void theStopInterruptsARunWaitsForItsEndAndLetsNoneBegin() {
    CountDownLatch inside = new CountDownLatch(1);
    AtomicInteger runs = new AtomicInteger();
    AtomicBoolean ended = new AtomicBoolean();
    work.every(
        SHORT,
        "long",
        () -> {
          runs.incrementAndGet();
          inside.countDown();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            ended.set(true);
            throw new IllegalStateException(e);
          }
        });
    await().until(() -> inside.getCount() == 0);
    work.stop();
    assertThat(ended).isTrue();
    assertThat(runs).hasValue(1);
    assertThat(log.records()).as("the end is no failure").isEmpty();
  }

  @Test
  void aPeriodIsAboveZero() {
    assertThatThrownBy(() -> work.every(Duration.ZERO, "never", () -> {}))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the interval of \"never\" must be above 0");
    assertThatThrownBy(() -> work.every(Duration.ofMillis(-1), "never", () -> {}))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aWakeUpEndsThePause() {
    AtomicInteger runs = new AtomicInteger();
    WakeUp wakeUp = new WakeUp();
    work.every(Duration.ofDays(1), "wait", runs::incrementAndGet, wakeUp);
    for (int run = 1; run <= 3; run++) {
      wakeUp.now();
      await().untilAtomic(runs, equalTo(run));
    }
  }

  @Test
  void workThatIsNotWokenRunsAfterEachPeriod() {
    AtomicInteger runs = new AtomicInteger();
    work.every(SHORT, "count", runs::incrementAndGet, new WakeUp());
    await().until(() -> runs.get() >= 3);
  }

  @Test
  void callsDuringARunMakeOneMoreRun() throws InterruptedException {
    AtomicInteger runs = new AtomicInteger();
    CountDownLatch go = new CountDownLatch(1);
    WakeUp wakeUp = new WakeUp();
    work.every(
        Duration.ofDays(1),
        "wait",
        () -> {
          runs.incrementAndGet();
          awaitQuietly(go);
        },
        wakeUp);
    wakeUp.now();
    await().untilAtomic(runs, equalTo(1));
    for (int call = 0; call < 5; call++) {
      wakeUp.now();
    }
    go.countDown();
    await().untilAtomic(runs, equalTo(2));
    WakeUp idle = new WakeUp();
    idle.now();
    idle.now();
    idle.await(Duration.ofDays(1));
    assertThat(runs).hasValue(2);
  }

  @Test
  void afterAFailureNoWakeUpShortensThePause() {
    AtomicInteger runs = new AtomicInteger();
    WakeUp wakeUp = new WakeUp();
    work.every(
        Duration.ofDays(1),
        "fail",
        () -> {
          runs.incrementAndGet();
          throw new IllegalStateException("failed");
        },
        wakeUp);
    wakeUp.now();
    await().untilAtomic(runs, equalTo(1));
    wakeUp.now();
    await()
        .during(Duration.ofMillis(300))
        .atMost(Duration.ofSeconds(10))
        .untilAtomic(runs, equalTo(1));
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
