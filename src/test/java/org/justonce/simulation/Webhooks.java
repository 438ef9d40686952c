package org.justonce.simulation;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.justonce.provider.generic.GenericAccount;

/** Carries the providers' webhooks: drops, delays, repeats and reorders them. */
final class Webhooks {

  private final World world;
  private final double loss;
  private final List<Runnable> underWay = new ArrayList<>();

  Webhooks(World world) {
    this.world = world;
    this.loss = world.random.nextInt(3) / 2.0;
  }

  /** A provider that cannot be asked loses none. */
  void carry() {
    for (JsonObject event : world.shop.stripe.takeWebhooks()) {
      world.providers.stream()
          .filter(name -> name.startsWith("stripe") && world.random.nextDouble() >= loss)
          .forEach(name -> underWay.add(() -> deliver(name, event)));
    }
    world.shop.generic.forEach(
        (name, account) ->
            account.takeWebhooks().stream()
                .filter(event -> name.equals("plain") || world.random.nextDouble() >= loss)
                .forEach(event -> underWay.add(() -> deliver(name, event))));
    while (!underWay.isEmpty() && !world.oneIn(3)) {
      int chosen = world.random.nextInt(underWay.size());
      (world.oneIn(5) ? underWay.get(chosen) : underWay.remove(chosen)).run();
    }
  }

  void deliverTheRest() {
    underWay.forEach(Runnable::run);
    underWay.clear();
  }

  /** What the manual asks of providers that list no events, after a restore. */
  void resendAll() {
    world.shop.generic.forEach(
        (name, account) -> account.events.forEach(event -> deliver(name, event)));
  }

  /** Of two providers on one account, the one that has opened the payment acknowledges it. */
  private void deliver(String provider, JsonObject event) {
    JsonObject subject = event.getJsonObject("data").getJsonObject("object");
    String type = event.getString("type");
    world.note("  %s tells %s of %s".formatted(provider, type, subject.getString("id")));
    world.shop.deliver(provider, event);
    if (type.equals("payment_intent.succeeded")) {
      String mark = subject.getJsonObject("metadata").getString("justonceInstallation", null);
      if (mark == null || mark.equals(world.shop.accounts.of(provider).installation())) {
        world.memory.acknowledged.add(Ledgers.paid(subject));
      }
    } else if (type.startsWith("refund.")) {
      world.memory.toldRefunds.add(subject.getString("id"));
    }
  }

  private void deliver(String provider, GenericAccount.Event event) {
    JsonObject data = event.body().getJsonObject("data");
    world.note("  %s tells %s".formatted(provider, event.body()));
    world.shop.deliver(provider, event);
    if (data.containsKey("refundRef")) {
      world.memory.toldRefunds.add(data.getString("refundRef"));
    } else if (data.containsKey("providerRef")
        && event.body().getString("type").equals("payment.settled")) {
      world.memory.acknowledged.add(
          new Ledgers.Paid(
              data.getString("providerRef"),
              data.getString("orderId"),
              data.getInt("amountMinor")));
    }
  }
}
