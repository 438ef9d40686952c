package org.justonce.endpoint;

import org.justonce.order.value.EventAudience;

/** Lets tests in other packages queue outbound webhooks without a server. */
public final class TestedEndpoints {

  private TestedEndpoints() {}

  public static EventAudience audience() {
    return new Subscribers();
  }
}
