package org.justonce.simulation;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.justonce.provider.generic.GenericAccount;

/** A simulated network that drops, delays, repeats and reorders the providers' webhooks. */
final class Webhooks {

  private final SimulationState world;
  private final double lossRate;
  private final List<Runnable> inTransit = new ArrayList<>();

  Webhooks(SimulationState world) {
    this.world = world;
    this.lossRate = world.random.nextInt(3) / 2.0;
  }

  /** Drops no webhook of the provider named "plain", which has no lookups to recover a lost one. */
  void deliverSome() {
    for (JsonObject event : world.shop.stripe.takeWebhooks()) {
      world.providers.stream()
          .filter(name -> name.startsWith("stripe") && world.random.nextDouble() >= lossRate)
          .forEach(name -> inTransit.add(() -> deliver(name, event)));
    }
    world.shop.genericAccounts.forEach(
        (name, account) ->
            account.takeWebhooks().stream()
                .filter(event -> name.equals("plain") || world.random.nextDouble() >= lossRate)
                .forEach(event -> inTransit.add(() -> deliver(name, event))));
    while (!inTransit.isEmpty() && !world.chanceOneIn(3)) {
      int index = world.random.nextInt(inTransit.size());
      (world.chanceOneIn(5) ? inTransit.get(index) : inTransit.remove(index)).run();
    }
  }

  void deliverTheRest() {
    inTransit.forEach(Runnable::run);
    inTransit.clear();
  }

  /** Resends all events of the generic providers, as the manual requires after a restore. */
  void resendGenericEvents() {
    world.shop.genericAccounts.forEach(
        (name, account) -> account.events.forEach(event -> deliver(name, event)));
  }

  /** Delivers a Stripe event. A payment counts as acknowledged only at its own provider. */
  private void deliver(String provider, JsonObject event) {
    JsonObject stripeObject = event.getJsonObject("data").getJsonObject("object");
    String type = event.getString("type");
    world.log("  %s tells %s of %s".formatted(provider, type, stripeObject.getString("id")));
    world.shop.deliver(provider, event);
    if (type.equals("payment_intent.succeeded")) {
      String installation =
          stripeObject.getJsonObject("metadata").getString("justonceInstallation", null);
      if (installation == null
          || installation.equals(world.shop.accounts.findOrCreate(provider).installationId())) {
        world.knownFacts.acknowledgedPayments.add(ProviderLedgers.toPayment(stripeObject));
      }
    } else if (type.startsWith("refund.")) {
      world.knownFacts.reportedRefunds.add(stripeObject.getString("id"));
    }
  }

  private void deliver(String provider, GenericAccount.Event event) {
    JsonObject data = event.body().getJsonObject("data");
    world.log("  %s tells %s".formatted(provider, event.body()));
    world.shop.deliver(provider, event);
    if (data.containsKey("refundRef")) {
      world.knownFacts.reportedRefunds.add(data.getString("refundRef"));
    } else if (data.containsKey("providerRef")
        && event.body().getString("type").equals("payment.settled")) {
      world.knownFacts.acknowledgedPayments.add(
          new ProviderLedgers.ReceivedPayment(
              data.getString("providerRef"),
              data.getString("orderId"),
              data.getInt("amountMinor")));
    }
  }
}
