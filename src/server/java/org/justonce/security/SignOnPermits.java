package org.justonce.security;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.justonce.container.NodeSingleton;
import org.justonce.throttle.FairQueue;

/**
 * Limits the requests that may wait for the identity provider. Anybody can send them, since the
 * caller is known only afterwards.
 */
@NodeSingleton
class SignOnPermits {

  private static final int TOKEN_CHECKS = 16;
  private static final int LOGINS = 8;
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(3);

  private final FairQueue.Lane tokenChecks;

  /** Logins have their own queue, or many addresses together could push tenants out. */
  private final FairQueue.Lane logins = new FairQueue(LOGINS).addLane(LOGINS);

  @Inject
  SignOnPermits(FairQueue queue) {
    tokenChecks = queue.addLane(TOKEN_CHECKS);
  }

  /** A check waits only while the provider's keys are fetched. Empty if too many wait. */
  Optional<FairQueue.Permit> forTokenCheck() {
    return tokenChecks.acquire("", Set.of(), LONGEST_WAIT);
  }

  /** Empty if too many logins are under way. */
  Optional<FairQueue.Permit> forLogin(String address) {
    return logins.acquire(address, Set.of(address), LONGEST_WAIT);
  }
}
