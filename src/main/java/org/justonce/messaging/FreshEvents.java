package org.justonce.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import org.justonce.platform.NodeSingleton;

/**
 * The short way from a transaction to the busy relay of its node. The first event of a stream is
 * inserted with the relay's claim on it, and handed over here after the commit: nobody has to
 * change the row to claim it.
 *
 * <p>The row stays the truth: the relay asks whether it is there before it sends. An event that is
 * lost here, as when the process ends, is found by any relay when its claim is over.
 */
@NodeSingleton
class FreshEvents {

  /**
   * A relay that hangs, fails or falls behind gets no more after so long, which also bounds what
   * waits here.
   */
  static final Duration INVITATION = Duration.ofMillis(500);

  /**
   * What a new row is to say.
   *
   * @param owner the relay
   * @param duration whole seconds, from the insert on
   * @param deadline by {@link System#nanoTime()}; taken before the insert, so never after the row's
   */
  record Claim(String owner, Duration duration, long deadline) {}

  /** An event whose row has a {@link Claim} with this deadline. */
  record Fresh(WaitingEvent event, long deadline) {}

  private record Invitation(String owner, Duration claim, long until) {}

  private final BlockingQueue<Fresh> committed = new LinkedBlockingQueue<>();
  private final LongSupplier nanos;
  private volatile Invitation invitation;

  /** By the clock of the JVM. */
  FreshEvents() {
    this(System::nanoTime);
  }

  FreshEvents(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** The relay takes events this way for the next moment. */
  void invite(String owner, Duration claim) {
    invitation = new Invitation(owner, claim, nanos.getAsLong() + INVITATION.toNanos());
  }

  /** The relay cannot send now; new events are left to any. */
  void withdraw() {
    invitation = null;
  }

  /** The claim for a first event that is about to be inserted; empty when it is to have none. */
  Optional<Claim> claim() {
    long now = nanos.getAsLong();
    return Optional.ofNullable(invitation)
        .filter(open -> now - open.until() < 0)
        .map(open -> new Claim(open.owner(), open.claim(), now + open.claim().toNanos()));
  }

  /** Only after the commit of its row. */
  void add(Fresh event) {
    committed.add(event);
  }

  /** Takes all out, and gives those whose claim still holds. */
  List<Fresh> take() {
    List<Fresh> all = new ArrayList<>();
    committed.drainTo(all);
    long now = nanos.getAsLong();
    return all.stream().filter(one -> now - one.deadline() < 0).toList();
  }
}
