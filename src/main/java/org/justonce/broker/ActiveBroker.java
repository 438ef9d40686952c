package org.justonce.broker;

import jakarta.jms.Connection;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.Log;

/**
 * Keeps all consumers and senders of this node on one broker of a pair. They stay there while it
 * responds, and move when it does not and the other does.
 */
final class ActiveBroker {

  private static final Log LOG = Log.of(ActiveBroker.class);

  private final List<ArtemisPair> adapters;
  private volatile String used;
  private volatile boolean responds;
  private boolean isReleased;

  ActiveBroker(List<ArtemisPair> adapters) {
    this.adapters = adapters;
  }

  boolean isUsed(BrokerProbe broker) {
    return broker.address().equals(used);
  }

  /** Each broker needs a thread of its own for this, since a look at one that hangs takes long. */
  void look(BrokerProbe broker) {
    if (isUsed(broker) || !responds) {
      note(broker, broker.ask());
    } else {
      broker.disconnect();
    }
  }

  private synchronized void note(BrokerProbe broker, Optional<Connection> open) {
    if (isUsed(broker)) {
      responds = open.isPresent();
    } else if (open.isPresent() && !responds && !isReleased) {
      try {
        for (ArtemisPair adapter : adapters) {
          adapter.leadTo(broker.address(), open.get());
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(
            "This version of Artemis' resource adapter does not show its connections", e);
      }
      LOG.info(
          "Using the broker "
              + broker.address()
              + (used == null ? "" : ", since " + used + " does not respond"));
      used = broker.address();
      responds = true;
    }
  }

  /** Leaves the choice to the adapter from now on. */
  synchronized void release() {
    isReleased = true;
    adapters.forEach(ArtemisPair::release);
  }
}
