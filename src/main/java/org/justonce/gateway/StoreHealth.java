package org.justonce.gateway;

import java.util.Optional;
import org.justonce.platform.Log;

/** The state of the gateway's store as of the last check, for health, metrics and the log. */
final class StoreHealth {

  private static final Log LOG = Log.of(Gateway.class);

  private final boolean checksPersistence;
  private volatile Optional<StoreFault> fault = Optional.empty();

  StoreHealth(boolean checksPersistence) {
    this.checksPersistence = checksPersistence;
  }

  void check(GatewayStore store) {
    Optional<StoreFault> currentFault =
        store.fault().filter(candidate -> candidate.isFailure() || checksPersistence);
    if (!currentFault.equals(fault)) {
      currentFault.ifPresentOrElse(
          newFault -> LOG.warn("The gateway is degraded: " + Log.line(newFault.cause())),
          () -> LOG.info("The gateway is no longer degraded"));
    }
    fault = currentFault;
  }

  boolean isDegraded() {
    return fault.isPresent();
  }

  boolean isFailing() {
    return fault.filter(StoreFault::isFailure).isPresent();
  }
}
