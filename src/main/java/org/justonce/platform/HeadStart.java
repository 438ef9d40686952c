package org.justonce.platform;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Declines each offer, as it always has on Derby: the operation runs its query itself.
 *
 * @deprecated claim a key by {@link Database#claimByInsert}
 */
@Deprecated
@NodeSingleton
public class HeadStart {

  /** The attribute of a request for an {@link Offer}. */
  public static final String OFFER = "org.justonce.head-start";

  /** Is never asked. */
  public interface Offer extends Supplier<Optional<EarlyQuery<?>>> {}

  @Inject private Database database;

  public boolean offer(Offer offer) {
    return false;
  }

  public Claim claimByInsert(String insert, Duration wait, Object... values) {
    return database.claimByInsert(insert, wait, values);
  }

  public boolean mayBeOfTheQuery(Throwable failure) {
    return false;
  }

  public <T> List<T> take(EarlyQuery<T> query) {
    return List.of();
  }
}
