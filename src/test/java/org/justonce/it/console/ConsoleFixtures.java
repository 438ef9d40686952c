package org.justonce.it.console;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/** Creates orders and payments for the console tests. */
record ConsoleFixtures(Site site) {

  /** Returns a random amount in minor units that no other test's order is likely to have. */
  static long rareAmount() {
    return ThreadLocalRandom.current().nextLong(100_000, 90_000_000);
  }

  /** Places an order with this reference and total, and returns its id. */
  String placeOrder(String reference, long totalMinor) {
    return placeOrder(site.acme(), reference, totalMinor);
  }

  String placeOrder(Api tenant, String reference, long totalMinor) {
    String body =
        """
        {"currency":"EUR","reference":"%s","lines":[{"sku":"%s","quantity":1}],
         "adjustments":[{"label":"Freight","amountMinor":%d}]}"""
            .formatted(reference, TestArchive.sku(46), totalMinor - 100);
    return tenant.post(Api.ORDERS, body).send().assertStatus(201).orderId();
  }

  /** Reports a payment by webhook, and returns its id. The order that it names need not exist. */
  String reportPayment(String reference, String claimedOrderId, long amountMinor) {
    Settlement payment =
        Settlement.of(claimedOrderId).withAmount(amountMinor).withReference(reference);
    site.webhooks().deliver(UUID.randomUUID().toString(), payment.asCallback()).send();
    return site.rows().run("SELECT id FROM payment WHERE provider_ref = ?", reference).get(0);
  }
}
