package org.justonce.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.justonce.provider.reconcile.TestedShop;

/** What the actors of one run share. */
final class World {

  final TestedShop shop;
  final Ledgers ledgers;

  /** The names of those that are configured. */
  final List<String> providers;

  final List<String> orders = new ArrayList<>();

  final Set<String> manualOrders = new HashSet<>();

  /** What has happened, for people. */
  final List<String> history = new ArrayList<>();

  Memory memory = new Memory();

  /** Of the current step, so that it does the same when others are left out. */
  SplittableRandom random;

  World(TestedShop shop, List<String> providers, SplittableRandom random) {
    this.shop = shop;
    this.ledgers = new Ledgers(shop);
    this.providers = providers;
    this.random = random;
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  <T> Optional<T> any(List<T> items) {
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(items.get(random.nextInt(items.size())));
  }

  <T> T oneOf(List<T> items) {
    return any(items).orElseThrow();
  }

  /** An order in this state; now and then one in any. */
  Optional<String> order(String status) {
    List<String> fitting = rows("SELECT id FROM customer_order WHERE status = '" + status + "'");
    return any(oneIn(10) ? orders : orders.stream().filter(fitting::contains).toList());
  }

  /** An order that shows a hold; now and then any. */
  Optional<String> heldOrder() {
    List<String> held =
        rows("SELECT id FROM customer_order WHERE authorization_status IN ('HELD', 'CAPTURING')");
    return any(oneIn(10) ? orders : orders.stream().filter(held::contains).toList());
  }

  List<String> rows(String query, Object... values) {
    return shop.books.strings(query, values);
  }

  void note(String line) {
    history.add(line);
  }

  /** With the orders' numbers in place of their ids. */
  String readable(String text) {
    String named = text;
    for (int i = 0; i < orders.size(); i++) {
      named = named.replace(orders.get(i), "order " + i);
    }
    return named;
  }
}
