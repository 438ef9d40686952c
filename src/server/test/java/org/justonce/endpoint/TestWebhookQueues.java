package org.justonce.endpoint;

import org.justonce.order.event.WebhookEventQueue;

/** Lets tests in other packages queue outbound webhooks without a server. */
public final class TestWebhookQueues {

  private TestWebhookQueues() {}

  public static WebhookEventQueue webhookSubscribers() {
    return new Subscribers();
  }
}
