package org.justonce.endpoint;

import org.justonce.order.value.EventAudience;

/** Outbound webhooks on the store harness. */
public final class TestedEndpoints {

  private TestedEndpoints() {}

  public static EventAudience audience() {
    return new Subscribers();
  }
}
