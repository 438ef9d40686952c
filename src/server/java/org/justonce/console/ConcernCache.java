package org.justonce.console;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.justonce.console.page.Concern;

/** Caches the problems that need an operator, so that the menu does not query on every page. */
@ApplicationScoped
class ConcernCache {

  private static final Duration MAX_AGE = Duration.ofSeconds(10);

  @Inject private ConcernFinder finder;

  private record Snapshot(List<Concern> concerns, long takenAtNanos) {}

  private volatile Snapshot lastSnapshot;

  List<Concern> cached() {
    Snapshot cached = lastSnapshot;
    return cached != null && System.nanoTime() - cached.takenAtNanos() < MAX_AGE.toNanos()
        ? cached.concerns()
        : refresh();
  }

  List<Concern> refresh() {
    Snapshot snapshot = new Snapshot(finder.find(), System.nanoTime());
    lastSnapshot = snapshot;
    return snapshot.concerns();
  }

  /** Clears the cache. Called after an operator has changed something. */
  void invalidate() {
    lastSnapshot = null;
  }
}
