package org.justonce.broker;

import jakarta.jms.Connection;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.Log;

/**
 * Keeps all consumers and senders of this node on one broker of a primary/backup pair. They move
 * only when the current broker stops responding and the other broker responds.
 */
final class ActiveBroker {

  private static final Log LOG = Log.of(ActiveBroker.class);

  private final List<ArtemisPair> adapters;
  private volatile String currentAddress;
  private volatile boolean currentResponds;
  private boolean isReleased;

  ActiveBroker(List<ArtemisPair> adapters) {
    this.adapters = adapters;
  }

  boolean isCurrent(BrokerProbe broker) {
    return broker.address().equals(currentAddress);
  }

  /** Probes a broker and switches to it if needed. May hang, so use one thread per broker. */
  void check(BrokerProbe broker) {
    if (isCurrent(broker) || !currentResponds) {
      recordPing(broker, broker.ping());
    } else {
      broker.disconnect();
    }
  }

  private synchronized void recordPing(BrokerProbe broker, Optional<Connection> connection) {
    if (isCurrent(broker)) {
      currentResponds = connection.isPresent();
    } else if (connection.isPresent() && !currentResponds && !isReleased) {
      try {
        for (ArtemisPair adapter : adapters) {
          adapter.redirectTo(broker.address(), connection.get());
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(
            "This version of Artemis' resource adapter does not show its connections", e);
      }
      LOG.info(
          "Using the broker "
              + broker.address()
              + (currentAddress == null ? "" : ", since " + currentAddress + " does not respond"));
      currentAddress = broker.address();
      currentResponds = true;
    }
  }

  /** Leaves the choice of broker to the resource adapter from now on. */
  synchronized void release() {
    isReleased = true;
    adapters.forEach(ArtemisPair::restoreConnectors);
  }
}
