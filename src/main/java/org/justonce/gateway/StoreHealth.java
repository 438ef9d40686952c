package org.justonce.gateway;

import java.util.Optional;
import org.justonce.platform.Log;

/** The idempotency store's health: failing if it rejects keys, degraded if it has any fault. */
final class StoreHealth {

  private static final Log LOG = Log.of(Gateway.class);

  private final boolean reportsDataLossRisk;
  private volatile Optional<StoreFault> fault = Optional.empty();

  StoreHealth(boolean reportsDataLossRisk) {
    this.reportsDataLossRisk = reportsDataLossRisk;
  }

  void check(GatewayStore store) {
    Optional<StoreFault> currentFault =
        store.fault().filter(candidate -> candidate.isFailure() || reportsDataLossRisk);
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
