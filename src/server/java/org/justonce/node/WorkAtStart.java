package org.justonce.node;

import jakarta.ejb.EJBException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.dialect.SqlFailures;
import org.justonce.dialect.StoreFailure;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/** What the application has to do in its database before it starts. */
@ApplicationScoped
public class WorkAtStart {

  private static final Log LOG = Log.of(WorkAtStart.class);

  @Inject private OwnCall call;

  @Inject private Database database;

  @Inject
  @ConfigProperty(name = "justonce.db.start.wait", defaultValue = "PT1M")
  private Duration longest;

  /** For the container. */
  WorkAtStart() {}

  /** On the given database. */
  public WorkAtStart(Database database, Duration longest) {
    this.call = new OwnCall();
    this.database = database;
    this.longest = longest;
  }

  /**
   * Does the work. A database that goes away in the middle is waited for, and so is a table that
   * others are using; then all is done anew.
   *
   * <p>Transaction: none; the work begins its own.
   *
   * @param work takes the time, by {@link System#nanoTime()}, until which it may wait itself
   * @throws RuntimeException of the work, when it is no outage or lasts too long; the application
   *     does not start
   */
  public void complete(String name, LongConsumer work) {
    long deadline = System.nanoTime() + longest.toNanos();
    Optional<RuntimeException> failure = attempt(() -> work.accept(deadline));
    Set<String> failures = new HashSet<>();
    while (failure.isPresent()) {
      RuntimeException e = failure.get();
      if (!isOutage(e) || System.nanoTime() >= deadline) {
        throw e;
      }
      if (SqlFailures.recordIfNew(e, failures)) {
        LOG.warn(name + " failed; retrying. Cause: " + innermostCause(e));
      }
      pause();
      failure = attempt(() -> work.accept(deadline));
    }
  }

  private Optional<RuntimeException> attempt(Runnable work) {
    try {
      return call.failureOf(work);
    } catch (EJBException e) {
      return Optional.of(e);
    }
  }

  private static Throwable innermostCause(Throwable failure) {
    return failure.getCause() == null ? failure : innermostCause(failure.getCause());
  }

  private boolean isOutage(RuntimeException e) {
    return e instanceof EJBException || database.classify(e) != StoreFailure.OTHER;
  }

  /** Lets a second pass. */
  public static void pause() {
    try {
      TimeUnit.SECONDS.sleep(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Stopped while waiting for the database", e);
    }
  }
}
