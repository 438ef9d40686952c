package org.justonce.simulation;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import org.justonce.provider.generic.GenericAccount;

/** A simulated network that drops, delays, repeats and reorders the providers' webhooks. */
final class Webhooks {

  private final SimulationState state;
  private final double lossRate;
  private final List<Runnable> inTransit = new ArrayList<>();

  Webhooks(SimulationState state) {
    this.state = state;
    this.lossRate = state.random.nextInt(3) / 2.0;
  }

  /** Drops no webhook of the provider "plain", which cannot be polled to recover a lost one. */
  void deliverSome() {
    for (JsonObject event : state.shop.stripe.takeWebhooks()) {
      state.providers.stream()
          .filter(name -> name.startsWith("stripe") && state.random.nextDouble() >= lossRate)
          .forEach(name -> inTransit.add(() -> deliver(name, event)));
    }
    state.shop.genericAccounts.forEach(
        (name, account) ->
            account.takeWebhooks().stream()
                .filter(event -> name.equals("plain") || state.random.nextDouble() >= lossRate)
                .forEach(event -> inTransit.add(() -> deliver(name, event))));
    while (!inTransit.isEmpty() && !state.chanceOneIn(3)) {
      int index = state.random.nextInt(inTransit.size());
      (state.chanceOneIn(5) ? inTransit.get(index) : inTransit.remove(index)).run();
    }
  }

  void deliverAllInTransit() {
    inTransit.forEach(Runnable::run);
    inTransit.clear();
  }

  /** Resends all events of the non-Stripe providers, as is required after a database restore. */
  void resendGenericEvents() {
    genericDeliveries().forEach(Runnable::run);
  }

  /** One delivery for each event that the non-Stripe providers have had so far. */
  List<Runnable> genericDeliveries() {
    List<Runnable> deliveries = new ArrayList<>();
    state.shop.genericAccounts.forEach(
        (name, account) ->
            account.events.forEach(event -> deliveries.add(() -> deliver(name, event))));
    return deliveries;
  }

  /** Delivers a Stripe event. A payment counts as acknowledged only at its own provider. */
  private void deliver(String provider, JsonObject event) {
    JsonObject stripeObject = event.getJsonObject("data").getJsonObject("object");
    String type = event.getString("type");
    state.log("  %s tells %s of %s".formatted(provider, type, stripeObject.getString("id")));
    state.shop.deliver(provider, event);
    if (type.equals("payment_intent.succeeded")) {
      String installation =
          stripeObject.getJsonObject("metadata").getString("justonceInstallation", null);
      if (installation == null
          || installation.equals(state.shop.accounts.findOrCreate(provider).installationId())) {
        state.knownFacts.acknowledgedPayments.add(ProviderLedgers.toPayment(stripeObject));
      }
    } else if (type.startsWith("refund.")) {
      state.knownFacts.reportedRefunds.add(stripeObject.getString("id"));
    }
  }

  private void deliver(String provider, GenericAccount.Event event) {
    JsonObject data = event.body().getJsonObject("data");
    state.log("  %s tells %s".formatted(provider, event.body()));
    if (event.body().getString("type").equals("payment.settled") && state.chanceOneIn(10)) {
      state.log("  an operator has discarded a copy of it from the queue");
      JsonObjectBuilder named = JSON.createObjectBuilder(data).add("provider", provider);
      state.shop.discard(
          event.id(), JSON.createObjectBuilder(event.body()).add("data", named).build().toString());
    }
    state.shop.deliver(provider, event);
    if (data.containsKey("refundRef")) {
      state.knownFacts.reportedRefunds.add(data.getString("refundRef"));
    } else if (data.containsKey("providerRef")
        && event.body().getString("type").equals("payment.settled")) {
      state.knownFacts.acknowledgedPayments.add(
          new ProviderLedgers.ReceivedPayment(
              data.getString("providerRef"),
              data.getString("orderId"),
              data.getInt("amountMinor")));
    }
  }
}
