package org.justonce.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.justonce.provider.reconcile.TestedShop;

/** The state that the actors of one simulation share. */
final class SimulationState {

  final TestedShop shop;
  final ProviderLedgers ledgers;

  /** The names of the configured providers. */
  final List<String> providers;

  final List<String> orders = new ArrayList<>();

  final Set<String> manualCaptureOrders = new HashSet<>();

  /** A readable log of the run, which is printed on failure. */
  final List<String> history = new ArrayList<>();

  KnownFacts knownFacts = new KnownFacts();

  /** Seeded anew for each step, so that a step makes the same choices when others are removed. */
  SplittableRandom random;

  SimulationState(TestedShop shop, List<String> providers, SplittableRandom random) {
    this.shop = shop;
    this.ledgers = new ProviderLedgers(shop);
    this.providers = providers;
    this.random = random;
  }

  void addOrder(String id, String kind) {
    if (!orders.contains(id)) {
      orders.add(id);
    }
    if (kind.equals("to capture")) {
      manualCaptureOrders.add(id);
    }
  }

  boolean chanceOneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  <T> Optional<T> pickIfAny(List<T> items) {
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(items.get(random.nextInt(items.size())));
  }

  <T> T pick(List<T> items) {
    return pickIfAny(items).orElseThrow();
  }

  /** Picks a random order with this status or, one time in ten, with any status. */
  Optional<String> pickOrder(String status) {
    List<String> matchingIds =
        queryStrings("SELECT id FROM customer_order WHERE status = '" + status + "'");
    return pickIfAny(
        chanceOneIn(10) ? orders : orders.stream().filter(matchingIds::contains).toList());
  }

  /** Picks a random order with an uncaptured card authorization or, one time in ten, any order. */
  Optional<String> pickHeldOrder() {
    List<String> heldIds =
        queryStrings(
            "SELECT id FROM customer_order WHERE authorization_status IN ('HELD', 'CAPTURING')");
    return pickIfAny(chanceOneIn(10) ? orders : orders.stream().filter(heldIds::contains).toList());
  }

  List<String> queryStrings(String query, Object... values) {
    return shop.services.queryStrings(query, values);
  }

  void log(String line) {
    history.add(line);
  }

  /** Replaces the order ids in the text with short numbers. */
  String shortenOrderIds(String text) {
    String result = text;
    for (int i = 0; i < orders.size(); i++) {
      result = result.replace(orders.get(i), "order " + i);
    }
    return result;
  }
}
