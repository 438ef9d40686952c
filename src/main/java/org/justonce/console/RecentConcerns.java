package org.justonce.console;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.justonce.console.page.Concern;

/** What needs an operator as of some seconds ago, so that the menu costs a page nothing. */
@ApplicationScoped
class RecentConcerns {

  private static final Duration FRESH = Duration.ofSeconds(10);

  @Inject private Concerns concerns;

  private record Found(List<Concern> concerns, long nanos) {}

  private volatile Found last;

  List<Concern> recently() {
    Found known = last;
    return known != null && System.nanoTime() - known.nanos() < FRESH.toNanos()
        ? known.concerns()
        : now();
  }

  List<Concern> now() {
    Found found = new Found(concerns.find(), System.nanoTime());
    last = found;
    return found.concerns();
  }

  /** For after an operator has changed something. */
  void forget() {
    last = null;
  }
}
