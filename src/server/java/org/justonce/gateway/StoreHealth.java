package org.justonce.gateway;

import java.util.Optional;
import org.justonce.platform.Log;

/** Whether the idempotency store rejected new keys at its last check. Logs each change. */
final class StoreHealth {

  private static final Log LOG = Log.of(Gateway.class);

  private volatile Optional<String> fault = Optional.empty();

  void check(GatewayStore store) {
    Optional<String> currentFault = store.fault();
    if (!currentFault.equals(fault)) {
      currentFault.ifPresentOrElse(
          cause -> LOG.warn("The gateway is degraded: " + Log.line(cause)),
          () -> LOG.info("The gateway is no longer degraded"));
    }
    fault = currentFault;
  }

  boolean isFailing() {
    return fault.isPresent();
  }
}
