package org.justonce.node.transfer;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.eclipse.microprofile.metrics.Metadata;
import org.justonce.container.NodeSingleton;
import org.justonce.metrics.Figures;
import org.justonce.metrics.Meters;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.node.transfer.Transfer.Wait;
import org.justonce.platform.Log;
import org.justonce.setting.Setting;

/**
 * Keeps slow callers from occupying all threads of the node. It interrupts each {@link Transfer}
 * that has stalled. One that makes progress is interrupted only when slots are scarce: when the
 * limit of slow callers is exceeded, or overdue transfers exceed their share of it.
 *
 * <p>A new request is never turned away here, because a webhook cannot be told from a slow caller
 * before its body has arrived. Instead, overdue transfers give way, and then the others. The tenant
 * with the most loses one; anonymous callers count as one tenant. It is taken from the address with
 * the most, and is the one that is nearest to its deadline.
 */
@NodeSingleton
class SlowCallers {

  /** A caller is slow once its request has waited this long for it in total. */
  private static final Duration SLOW_AFTER = Duration.ofMillis(250);

  /** It is small enough that overdue transfers cannot hold all streams of the gateway. */
  private static final double OVERDUE_SHARE = 0.25;

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
  private static final Comparator<Wait> BY_DEADLINE = comparingLong(Wait::remainingNanos);
  private static final Log LOG = Log.of(SlowCallers.class);

  private final int maxSlowCallers;
  private final long timeoutNanos;
  private final LongSupplier nanoClock;
  private final Set<Transfer> waiting = ConcurrentHashMap.newKeySet();

  private volatile int slowCount;
  private long nextWarningNanos;

  @Inject
  SlowCallers(
      @Configured(Setting.MAX_SLOW_CALLERS) int maxSlowCallers,
      @Configured(Setting.TRANSFER_TIMEOUT) Duration timeout) {
    this(maxSlowCallers, timeout, System::nanoTime);
  }

  SlowCallers(int maxSlowCallers, Duration timeout, LongSupplier nanoClock) {
    this.maxSlowCallers = maxSlowCallers;
    this.timeoutNanos = timeout.toNanos();
    this.nanoClock = nanoClock;
    this.nextWarningNanos = nanoClock.getAsLong();
  }

  void schedule(@Observes JobSchedule jobs, Figures gauges, Meters meters) {
    gauges.show(
        "justonce_slow_callers",
        "Requests that wait for their caller to send or to read.",
        () -> slowCount);
    LongConsumer dropped =
        meters.counter(
            Metadata.builder()
                .withName("justonce_slow_callers_dropped")
                .withDescription("Slow callers that were disconnected.")
                .build());
    jobs.every(CHECK_INTERVAL, "Check of slow callers", () -> dropped.accept(enforceLimits()));
  }

  /** Returns how many transfers it has interrupted. Only one thread may call it. */
  int enforceLimits() {
    List<Wait> slow = new ArrayList<>();
    List<Wait> toInterrupt = new ArrayList<>();
    for (Transfer transfer : waiting) {
      transfer
          .currentWait()
          .filter(wait -> wait.waitedNanos() >= SLOW_AFTER.toNanos())
          .ifPresent(wait -> (wait.isStalled() ? toInterrupt : slow).add(wait));
    }
    slow.forEach(wait -> wait.transfer().slowAction().run());
    List<Wait> overdue = new ArrayList<>(slow);
    overdue.removeIf(wait -> wait.remainingNanos() >= 0);
    while (exceedsLimit(slow) || overdue.size() > maxSlowCallers * OVERDUE_SHARE) {
      List<Wait> candidates = overdue.isEmpty() ? slow : overdue;
      Wait slowest =
          Collections.min(
              largestGroup(largestGroup(candidates, Wait::tenant), Wait::address), BY_DEADLINE);
      if (overdue.isEmpty()) {
        warnOfLimit(slowest);
      }
      overdue.remove(slowest);
      slow.remove(slowest);
      toInterrupt.add(slowest);
    }
    slowCount = slow.size();
    return (int) toInterrupt.stream().filter(SlowCallers::interrupt).count();
  }

  private boolean exceedsLimit(List<Wait> slow) {
    return slow.size() > 1 && placesOf(slow) > maxSlowCallers;
  }

  private static int placesOf(List<Wait> waits) {
    return waits.stream().mapToInt(Wait::places).sum();
  }

  /** Of equally large groups, it chooses the one with the earliest deadline. */
  private static List<Wait> largestGroup(List<Wait> waits, Function<Wait, String> key) {
    return Collections.max(
        waits.stream().collect(groupingBy(key)).values(),
        comparingInt(SlowCallers::placesOf)
            .thenComparing(group -> Collections.min(group, BY_DEADLINE), BY_DEADLINE.reversed()));
  }

  private static boolean interrupt(Wait wait) {
    try {
      return wait.transfer().interrupt();
    } catch (SocketException | ClosedChannelException e) {
      LOG.trace("The connection of a slow caller has closed by itself", e);
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void warnOfLimit(Wait slowest) {
    if (nanoTime() - nextWarningNanos >= 0) {
      nextWarningNanos = nanoTime() + WARNING_INTERVAL.toNanos();
      LOG.warn(
          "More than %d callers send or read slowly (%s), so the node disconnects some. Most are %s, from %s"
              .formatted(
                  maxSlowCallers,
                  Setting.MAX_SLOW_CALLERS.key(),
                  slowest.tenant().isEmpty() ? "anonymous" : "of " + Log.line(slowest.tenant()),
                  Log.line(slowest.address())));
    }
  }

  void add(Transfer transfer) {
    waiting.add(transfer);
  }

  void remove(Transfer transfer) {
    waiting.remove(transfer);
  }

  long timeoutNanos() {
    return timeoutNanos;
  }

  long nanoTime() {
    return nanoClock.getAsLong();
  }
}
