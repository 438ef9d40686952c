package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.justonce.platform.WakeUp;

/** Wakes the relay of this node as soon as an event is committed, or retried, here. */
@ApplicationScoped
class RelayWakeUp {

  @Inject private FreshEvents fresh;

  private final WakeUp wakeUp = new WakeUp();
  private final AtomicBoolean hasRetried = new AtomicBoolean();
  private final AtomicLong events = new AtomicLong();

  void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) EventAppended event) {
    event.fresh().ifPresent(fresh::add);
    events.incrementAndGet();
    wakeUp.now();
  }

  void retried(@Observes(during = TransactionPhase.AFTER_SUCCESS) EventRetried event) {
    hasRetried.set(true);
    wakeUp.now();
  }

  /** Whether events were retried here since this was asked last; they may be old. */
  boolean takeRetried() {
    return hasRetried.getAndSet(false);
  }

  /** A pause that ends when no more events are committed here. */
  Gathering gathering() {
    return new Gathering(events::get, System::nanoTime, TimeUnit.NANOSECONDS::sleep);
  }

  WakeUp wakeUp() {
    return wakeUp;
  }
}
