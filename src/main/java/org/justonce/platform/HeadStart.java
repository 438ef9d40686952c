package org.justonce.platform;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A stub that remains for compatibility. It declines every offer to run an operation's query
 * together with the claim of the idempotency key, so the operation runs the query itself.
 *
 * @deprecated claim a key by {@link Database#claimByInsert}
 */
@Deprecated
@NodeSingleton
public class HeadStart {

  /** The name of the request attribute that holds an {@link Offer}. */
  public static final String OFFER = "org.justonce.head-start";

  /** Supplies the query to run early. It is never called. */
  public interface Offer extends Supplier<Optional<EarlyQuery<?>>> {}

  @Inject private Database database;

  /** Returns whether the offered query will run early; always false. */
  public boolean offer(Offer offer) {
    return false;
  }

  public Claim claimByInsert(String insert, Duration wait, Object... values) {
    return database.claimByInsert(insert, wait, values);
  }

  /** Whether the early query may have caused the failure; always false. */
  public boolean mayBeOfTheQuery(Throwable failure) {
    return false;
  }

  /** Returns the early query's rows; always none. */
  public <T> List<T> take(EarlyQuery<T> query) {
    return List.of();
  }
}
