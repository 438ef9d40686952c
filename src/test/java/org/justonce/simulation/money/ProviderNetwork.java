package org.justonce.simulation.money;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.justonce.outbound.OutboundRequest;
import org.justonce.simulation.money.Dimensions.Network;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeApi.Fault;

/** Carries calls and webhooks between Justonce and the provider, as the scenario's network does. */
final class ProviderNetwork {
  private final HistoryState state;
  private final FakeProvider provider;
  private final List<FakeProvider.Webhook> deliveredSinceBackup = new ArrayList<>();
  private boolean losesResponses;
  private boolean needsRetry;

  ProviderNetwork(HistoryState state, FakeProvider provider) {
    this.state = state;
    this.provider = provider;
    provider.injectFaults(call -> movesMoney(call) ? nextFault() : Fault.NONE);
    state.shop.onProviderCall(this::beforeResponse);
  }

  private static boolean movesMoney(String call) {
    return call.matches("POST .*/(refunds|capture)");
  }

  private Fault nextFault() {
    if (losesResponses) {
      needsRetry = true;
      return Fault.RESPONSE_LOST;
    }
    return state.scenario.has(Network.PENDING_AT_FIRST) ? Fault.STAYS_PENDING : Fault.NONE;
  }

  private void beforeResponse(OutboundRequest request, StripeApi.Response response) {
    String call = request.method() + " " + request.uri().getPath();
    if (request.method().equals("POST") && !call.matches(".*/(payments|sessions)")) {
      state.log("  call %s %s: %d".formatted(call, request.body(), response.status()));
    }
    if (movesMoney(call)) {
      state.noteEffectOf(Network.class);
      if (state.scenario.has(Network.WEBHOOK_BEFORE_RESPONSE)) {
        deliverWebhooks();
        state.log("  only now the response arrives");
      }
    }
  }

  void deliverWebhooks() {
    deliver(provider.takeWebhooks());
  }

  void deliver(List<FakeProvider.Webhook> webhooks) {
    List<FakeProvider.Webhook> arrivals = new ArrayList<>(webhooks);
    if (state.scenario.has(Network.REVERSED_AND_TWICE)) {
      Collections.reverse(arrivals);
      arrivals.addAll(webhooks);
    }
    for (FakeProvider.Webhook webhook : arrivals) {
      state.log("  webhook " + webhook.description());
      webhook.delivery().run();
      state.noteEffectOf(Protocol.class);
    }
    deliveredSinceBackup.addAll(webhooks);
  }

  /** Runs the background jobs until their calls have ended, and delivers the resulting webhooks. */
  void runJobs() {
    losesResponses = state.scenario.has(Network.RESPONSE_LOST);
    needsRetry = false;
    state.shop.advanceTime(1, Duration.ofSeconds(5));
    losesResponses = false;
    deliverWebhooks();
    if (needsRetry) {
      state.shop.advanceTime(1, Duration.ofSeconds(30));
    }
    provider.completePendingCaptures();
    provider.refunds().stream()
        .filter(FakeProvider.LedgerRefund::isPending)
        .forEach(refund -> provider.endRefund(refund.ref(), true));
    deliverWebhooks();
  }

  void noteBackup() {
    deliveredSinceBackup.clear();
  }

  void resendWebhooksSinceBackup() {
    deliver(deliveredSinceBackup.stream().distinct().toList());
  }
}
