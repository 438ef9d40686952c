package org.justonce.messaging.jms;

import java.util.Optional;

/** Lets tests of other packages reach the broker as the relay does. */
public final class FactoryProbe {

  private FactoryProbe() {}

  /** Looks the topic of order events up through the connection factory with this JNDI name. */
  public static void probe(String factory) {
    TransactedSender.on(Optional.of(factory), "_AMQ_DUPL_ID")
        .probe(Optional.of("justonce.order-events"), true);
  }
}
