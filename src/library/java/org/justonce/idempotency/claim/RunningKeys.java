package org.justonce.idempotency.claim;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.key.Fingerprint;

/**
 * The keys whose operation runs on this node: a twin is answered at once and costs no connection.
 * An optimisation on PostgreSQL; on Derby, whose lock timeouts abort a whole transaction, it also
 * keeps claims from ever waiting. It decides nothing about what has been committed: a call that has
 * only begun to ask the store says nothing yet about whose key it is.
 */
@NodeSingleton
public class RunningKeys {

  /** Longer than a claim takes while the store answers. */
  private static final Duration LONGEST_CLAIM = Duration.ofSeconds(3);

  /** Each that waits for a claim occupies a thread. */
  private static final int MAX_WAITING = 16;

  private final ConcurrentMap<RecordId, RunningCall> running = new ConcurrentHashMap<>();
  private final Semaphore places = new Semaphore(MAX_WAITING);
  private final Duration longestClaim;

  public RunningKeys() {
    this(LONGEST_CLAIM);
  }

  public RunningKeys(Duration longestClaim) {
    this.longestClaim = longestClaim;
  }

  /** A request that runs on this node. */
  public static final class RunningCall {

    private final KeyClaim claim;
    private final long begin = System.nanoTime();
    private final CountDownLatch decided = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    private RunningCall(KeyClaim claim) {
      this.claim = claim;
    }

    public Fingerprint fingerprint() {
      return claim.fingerprint();
    }

    /** How long it has been running at a time of {@link System#nanoTime()}. */
    private Duration elapsed(long now) {
      return Duration.ofNanos(now - begin);
    }

    /** How long it has been running. */
    public Duration elapsed() {
      return elapsed(System.nanoTime());
    }

    public boolean hasEnded() {
      return ended.getCount() == 0;
    }

    /** Waits at most so long; whether it has ended. */
    public boolean awaitEnd(long timeoutNanos) throws InterruptedException {
      return ended.await(timeoutNanos, TimeUnit.NANOSECONDS);
    }
  }

  /** How many run on this node now. */
  public int count() {
    return running.size();
  }

  /** How long the oldest of them has been running; zero when none is. */
  public Duration longest() {
    return running.values().stream()
        .map(RunningCall::elapsed)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** What runs on this node now, the longest first; all at one time. */
  public List<RunningKey> list() {
    long now = System.nanoTime();
    return running.values().stream()
        .map(
            call ->
                new RunningKey(
                    call.claim.id().tenant(),
                    call.claim.id().key(),
                    call.claim.isLeased(),
                    call.elapsed(now)))
        .sorted(Comparator.comparing(RunningKey::elapsed).reversed())
        .toList();
  }

  /** Notes the key as running, unless it is: then the request that runs. */
  public Optional<RunningCall> enter(KeyClaim claim) {
    return Optional.ofNullable(running.putIfAbsent(claim.id(), new RunningCall(claim)));
  }

  /** The claim that was entered holds its key in the store: it is the key's request. */
  public void claimed(KeyClaim claim) {
    running.get(claim.id()).decided.countDown();
  }

  /**
   * Forgets the key and wakes who waits, if it is still the claim's: one that has lost its lease
   * may have left before its call ends. The end is told first: whoever waits for the decision then
   * looks whether there is an end.
   */
  public void leave(KeyClaim claim) {
    RunningCall call = running.get(claim.id());
    if (call != null && call.claim.equals(claim) && running.remove(claim.id(), call)) {
      call.ended.countDown();
      call.decided.countDown();
    }
  }

  /**
   * Waits until the call has claimed its key or has ended without. False when that takes too long,
   * or when too many wait already.
   */
  public boolean awaitDecision(RunningCall call) {
    if (call.decided.getCount() == 0) {
      return true;
    }
    if (!places.tryAcquire()) {
      return false;
    }
    try {
      return call.decided.await(longestClaim.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      places.release();
    }
  }
}
