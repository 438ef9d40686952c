package org.justonce.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.justonce.node.transfer.Transfer.Direction;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Tests the limits on a clock that only the test advances. */
class SlowCallersTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String ANONYMOUS = "";

  private final AtomicLong nanos = new AtomicLong();
  private final SlowCallers slowCallers = new SlowCallers(3, TIMEOUT, nanos::get);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Caller> callers = new ArrayList<>();

  @AfterEach
  void disconnect() {
    callers.forEach(caller -> caller.arrival.complete(0L));
    threads.shutdown();
  }

  /** As on a real socket, an interrupted read looks like the end of the body. */
  private final class Caller implements Transfer.Connection {
    final Transfer transfer = new Transfer(slowCallers, this);
    final CompletableFuture<Long> arrival = new CompletableFuture<>();
    final String address;
    volatile Direction interrupted;
    Future<Long> read;

    Caller(String tenant, String address) {
      transfer.setTenant(tenant);
      this.address = address;
      callers.add(this);
    }

    @Override
    public String address() {
      return address;
    }

    @Override
    public void interrupt(Direction direction) {
      interrupted = direction;
      arrival.complete(-1L);
    }

    /** Starts a read for which nothing arrives. */
    Caller stall() {
      read = threads.submit(() -> transfer.receive(0, arrival::join));
      await().pollDelay(Duration.ZERO).until(() -> transfer.currentWait().isPresent());
      return this;
    }

    /** Completes a read after a pause, at whose end the limits are enforced. */
    void deliver(long bytes, Duration pause) throws IOException {
      transfer.receive(
          0,
          () -> {
            pass(pause);
            return bytes;
          });
    }
  }

  private int pass(Duration time) {
    nanos.addAndGet(time.toNanos());
    return slowCallers.enforceLimits();
  }

  private Caller stalled(String tenant, String address) {
    Caller caller = new Caller(tenant, address).stall();
    nanos.incrementAndGet();
    return caller;
  }

  private List<Caller> interruptedCallers() {
    return callers.stream().filter(caller -> caller.interrupted != null).toList();
  }

  @Test
  void aPauseOfTheWholeTimeoutEndsInARequestTimeoutAndNotInAShortBody() {
    Caller caller = stalled("acme", "a");
    assertThat(pass(TIMEOUT.minus(SECOND))).isZero();
    assertThat(pass(SECOND)).isOne();
    assertThatThrownBy(caller.read::get)
        .cause()
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> assertThat(e.problem().type()).isEqualTo(CommonProblem.REQUEST_TIMEOUT));
  }

  @Test
  void anUploadOf500BytesPerSecondMayTakeADay() throws IOException {
    Caller caller = new Caller("acme", "a");
    for (int halfMinute = 0; halfMinute < 2 * 60 * 24; halfMinute++) {
      caller.deliver(15_000, Duration.ofSeconds(30));
    }
    assertThat(interruptedCallers()).isEmpty();
  }

  @Test
  void aFastStartEarnsNoTimeForATrickle() throws IOException {
    Caller caller = new Caller("acme", "a");
    caller.deliver(1_000_000, Duration.ZERO);
    for (int read = 0; read < 12; read++) {
      caller.deliver(1, Duration.ofSeconds(5));
    }
    assertThatThrownBy(() -> caller.deliver(1, Duration.ofSeconds(5)))
        .isInstanceOf(ProblemException.class);
  }

  @Test
  void theRejectionOfASlowUploadCanStillBeSent() throws IOException {
    Caller caller = new Caller("acme", "a");
    assertThatThrownBy(() -> caller.deliver(1, TIMEOUT.multipliedBy(2)))
        .isInstanceOf(ProblemException.class);
    caller.transfer.send(200, () -> pass(SECOND));
    assertThat(caller.interrupted).isEqualTo(Direction.RECEIVE);
  }

  @Test
  void aWriteGetsTheTimeThatItsSizeAllows() throws IOException {
    Transfer transfer = new Caller("acme", "a").transfer;
    transfer.send(50_000, () -> pass(TIMEOUT.plusSeconds(99)) + 50_000L);
    assertThatThrownBy(() -> transfer.send(50_000, () -> pass(TIMEOUT.plusSeconds(101))))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> transfer.send(1, () -> 1)).isInstanceOf(IOException.class);
  }

  @Test
  void timeInWhichTheNodeDoesNotWaitForTheCallerIsNotCounted() throws IOException {
    Transfer eventStream = new Caller("acme", "a").transfer;
    for (int event = 0; event < 3; event++) {
      eventStream.send(1, () -> pass(SECOND));
      pass(Duration.ofHours(1));
    }
    assertThat(interruptedCallers()).isEmpty();
  }

  @Test
  void callersBeyondTheLimitAreLeftAloneUntilTheyAreSlow() {
    for (int i = 0; i < 5; i++) {
      stalled("acme", "a");
    }
    assertThat(pass(Duration.ofMillis(200))).isZero();
    assertThat(pass(Duration.ofMillis(100))).isEqualTo(2);
    assertThat(pass(SECOND)).isZero();
  }

  @Test
  void theTenantWithTheMostSlowCallersLosesOne() {
    stalled("globex", "a");
    Caller oldest = stalled("acme", "a");
    stalled("acme", "a");
    stalled("initech", "a");
    pass(SECOND);
    assertThat(interruptedCallers()).containsExactly(oldest);
  }

  @Test
  void anonymousCallersAreOneTenantWhateverTheirAddresses() {
    stalled("acme", "a");
    Caller first = stalled(ANONYMOUS, "b");
    Caller second = stalled(ANONYMOUS, "c");
    stalled(ANONYMOUS, "d");
    stalled(ANONYMOUS, "e");
    pass(SECOND);
    assertThat(interruptedCallers()).containsExactly(first, second);
  }

  @Test
  void aProvidersSlowWebhookOutlastsTheCallersOfABusierAddress() {
    stalled(ANONYMOUS, "provider");
    Caller oldest = stalled(ANONYMOUS, "other");
    stalled(ANONYMOUS, "other");
    stalled(ANONYMOUS, "other");
    pass(SECOND);
    assertThat(interruptedCallers()).containsExactly(oldest);
  }

  @Test
  void anUploadThatMakesProgressOutlastsItsTenantsStalledOnes() throws IOException {
    Caller upload = new Caller("acme", "a");
    upload.deliver(100_000, Duration.ofSeconds(50));
    Caller oldest = stalled("acme", "a");
    stalled("acme", "a");
    stalled("acme", "a");
    upload.deliver(100_000, SECOND);
    assertThat(interruptedCallers()).containsExactly(oldest);
  }

  @Test
  void aLargeResponseCountsOnceForEachMebibyteButMayBeTheOnlyOne() throws IOException {
    Transfer reader = new Caller("acme", "a").transfer;
    reader.send(9 << 20, () -> pass(SECOND));
    stalled("globex", "a");
    stalled("globex", "a");
    reader.send(1 << 20, () -> pass(SECOND));
    assertThat(interruptedCallers()).isEmpty();

    assertThatThrownBy(() -> reader.send(3 << 20, () -> pass(SECOND)))
        .isInstanceOf(IOException.class);
    assertThat(interruptedCallers()).containsExactly(callers.get(0));
  }

  @Test
  void aRequestGivesUpItsPermitOnlyWhenItsCallerIsSlow() {
    AtomicInteger releases = new AtomicInteger();
    stalled("acme", "a").transfer.whenSlow(releases::incrementAndGet);
    pass(Duration.ofMillis(200));
    assertThat(releases).hasValue(0);
    pass(Duration.ofMillis(100));
    assertThat(releases).hasValue(1);
    assertThat(interruptedCallers()).isEmpty();
  }
}
