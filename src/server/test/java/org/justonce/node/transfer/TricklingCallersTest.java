package org.justonce.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.justonce.platform.ProblemException;

/** Tests when a caller that makes slow progress gives way, on a clock that the test advances. */
class TricklingCallersTest {

  private static final int LIMIT = 8;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final AtomicLong nanos = new AtomicLong();
  private final SlowCallers slowCallers = new SlowCallers(LIMIT, TIMEOUT, nanos::get);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Long> endOfTest = new CompletableFuture<>();
  private final List<Caller> interrupted = new ArrayList<>();

  @AfterEach
  void disconnect() {
    endOfTest.complete(0L);
    threads.shutdown();
  }

  private final class Caller implements Transfer.Connection {
    final Transfer transfer = new Transfer(slowCallers, this);

    Caller(String tenant) {
      transfer.setTenant(tenant);
    }

    @Override
    public String address() {
      return "a";
    }

    @Override
    public void interrupt(Transfer.Direction direction) {
      interrupted.add(this);
    }

    Caller upload(int bytesPerSecond, Duration duration) throws IOException {
      for (long second = 0; second < duration.toSeconds(); second++) {
        transfer.receive(0, () -> pass(SECOND, bytesPerSecond));
      }
      return this;
    }

    Caller trickle() throws IOException {
      return upload(30, Duration.ofMinutes(2));
    }

    /** Starts a read that lasts until the end of the test. */
    Caller beginRead() {
      threads.execute(
          () -> {
            try {
              transfer.receive(0, endOfTest::join);
            } catch (IOException | ProblemException e) {
              // The test has seen the interruption.
            }
          });
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> transfer.currentWait().isPresent());
      return this;
    }
  }

  private long pass(Duration time, long movedBytes) {
    nanos.addAndGet(time.toNanos());
    slowCallers.enforceLimits();
    return movedBytes;
  }

  private void addWaitingCallers(int count) {
    for (int i = 0; i < count; i++) {
      new Caller("globex").beginRead();
    }
  }

  @Test
  void anUploadOfOneBytePerSecondMayTakeADay() throws IOException {
    new Caller("acme").upload(1, Duration.ofDays(1));
    assertThat(interrupted).isEmpty();
  }

  @Test
  void aTrickleStillEndsWhenItPausesForTheWholeTimeout() throws IOException {
    Caller caller = new Caller("acme").trickle().beginRead();
    pass(TIMEOUT, 0);
    assertThat(interrupted).isEmpty();
    pass(SECOND, 0);
    assertThat(interrupted).containsExactly(caller);
  }

  @Test
  void aTrickleGivesWayOnlyWhenTheLimitIsExceededAndThenFirst() throws IOException {
    Caller trickle = new Caller("acme").trickle().beginRead();
    addWaitingCallers(LIMIT - 1);
    pass(SECOND, 0);
    assertThat(interrupted).isEmpty();

    addWaitingCallers(1);
    pass(SECOND, 0);
    assertThat(interrupted).containsExactly(trickle);
  }

  @Test
  void tricklesHoldAQuarterOfTheSlotsAndTheTenantWithTheMostLosesOne() throws IOException {
    Caller first = new Caller("acme").trickle();
    Caller second = new Caller("globex").trickle();
    Caller third = new Caller("globex").trickle();
    first.beginRead();
    second.beginRead();
    pass(SECOND, 0);
    assertThat(interrupted).isEmpty();

    third.beginRead();
    pass(SECOND, 0);
    assertThat(interrupted).containsExactly(second);
  }

  @Test
  void aCallerThatHasSpedUpOwesNothingForItsTrickle() throws IOException {
    Caller caller =
        new Caller("acme").upload(1, Duration.ofHours(1)).upload(10_000, SECOND).beginRead();
    addWaitingCallers(LIMIT);
    pass(SECOND, 0);
    assertThat(interrupted).hasSize(1).doesNotContain(caller);
  }

  @Test
  void aMultipartUploadWhoseProgressIsHiddenGivesWayOnlyWhenSlotsAreScarce() throws IOException {
    new Caller("acme").transfer.receive(2_000, () -> pass(Duration.ofHours(1), 2_000));
    assertThat(interrupted).isEmpty();

    Caller upload = new Caller("acme");
    assertThatThrownBy(
            () ->
                upload.transfer.receive(
                    2_000,
                    () -> {
                      pass(Duration.ofHours(1), 0);
                      addWaitingCallers(LIMIT);
                      return pass(SECOND, 2_000);
                    }))
        .isInstanceOf(ProblemException.class);
    assertThat(interrupted).containsExactly(upload);
  }

  @Test
  void aDownloadMayBeReadAt100BytesPerSecond() throws IOException {
    Transfer download = new Caller("acme").transfer;
    for (int chunk = 0; chunk < 1_000; chunk++) {
      download.send(4_000, () -> pass(Duration.ofSeconds(40), 4_000));
    }
    assertThat(interrupted).isEmpty();
  }

  @Test
  void aLargeResponseThatIsWrittenAtOnceMayBeReadAt100BytesPerSecond() throws IOException {
    byte[] body = new byte[1_000_000];
    new Random(1).nextBytes(body);
    SlowReader reader = new SlowReader();
    HttpServletResponse response =
        (HttpServletResponse)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletResponse.class},
                (proxy, method, arguments) -> reader);

    new TimedResponse(response, new Caller("acme").transfer)
        .getOutputStream()
        .write(body, 1, body.length - 2);

    assertThat(reader.received.toByteArray())
        .isEqualTo(Arrays.copyOfRange(body, 1, body.length - 1));
    assertThat(interrupted).isEmpty();
  }

  @Test
  void aReaderThatHasStoppedIsDisconnectedAlsoWhenItIsAlone() {
    Transfer download = new Caller("acme").transfer;
    assertThatThrownBy(() -> download.send(500, () -> pass(TIMEOUT.plusSeconds(2), 0)))
        .isInstanceOf(IOException.class);
  }

  /** Takes 100 bytes per second. */
  private final class SlowReader extends ServletOutputStream {
    final ByteArrayOutputStream received = new ByteArrayOutputStream();

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      pass(Duration.ofMillis(10L * length), length);
      received.write(bytes, offset, length);
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setWriteListener(WriteListener listener) {
      throw new UnsupportedOperationException();
    }
  }
}
