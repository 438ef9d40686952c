package org.justonce.sql;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.justonce.platform.Database;

/** Whether the database can be used now. */
@ApplicationScoped
public class StoreProbe {

  @Inject private Database database;
  private final EmptyPool emptyPool = new EmptyPool(System::nanoTime);

  /** Answers within a few seconds. Transaction: its own. */
  public boolean isReachable() {
    return failure().isEmpty();
  }

  /** As {@link #isReachable}, but also true while it is only {@linkplain EmptyPool in full use}. */
  public boolean isHealthy() {
    return failure().map(emptyPool::excuses).orElse(true);
  }

  private Optional<RuntimeException> failure() {
    try {
      database.ping();
      emptyPool.ended();
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(e);
    }
  }
}
