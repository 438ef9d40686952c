package org.justonce.provider.inbound;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.platform.Log;
import org.justonce.provider.MovementTime;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.WebhookResult;

/**
 * Receives a provider's events. If an event leaves the day of its money in doubt, the provider is
 * asked first. If that fails, the money is booked all the same, with the time that the event gives.
 *
 * <p>Transaction: none is held during the call; the event is applied in a new one.
 */
@NodeSingleton
public record ProviderEventReceiver(PaymentProviders providers, PaymentDeliveries deliveries) {

  private static final Log LOG = Log.of(ProviderEventReceiver.class);

  @Inject
  public ProviderEventReceiver {}

  /**
   * See {@link PaymentDeliveries#receiveWebhook}. A provider that only sends webhooks is not asked.
   */
  public DeliveryOutcome receiveWebhook(String provider, WebhookResult.Verified event) {
    return deliveries.receiveWebhook(
        provider, providers.find(provider).map(callable -> dated(callable, event)).orElse(event));
  }

  /** See {@link PaymentDeliveries#receivePolledEvent}. */
  public void receivePolledEvent(
      PaymentProvider provider, WebhookResult.Verified event, boolean isWebhookOverdue) {
    deliveries.receivePolledEvent(provider.name(), dated(provider, event), isWebhookOverdue);
  }

  private WebhookResult.Verified dated(PaymentProvider provider, WebhookResult.Verified event) {
    MovementTime movement = event.movement();
    if (!movement.isInDoubt() || deliveries.isKnown(provider.name(), event)) {
      return event;
    }
    ProviderOutcome<Optional<Instant>> lookup = provider.timeOfMovement(movement.lookupRef());
    if (lookup instanceof ProviderOutcome.Unknown<?> unknown) {
      LOG.warn(
          "The value date of %s may differ from the provider's report, because %s %s"
              .formatted(movement.lookupRef(), provider.name(), unknown.detail()));
    }
    return lookup
        .resultIfDone()
        .flatMap(time -> time)
        .map(time -> event.withMovement(MovementTime.at(time)))
        .orElse(event);
  }
}
