package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/** Makes the orders and the money that operators are asked about. */
record Enquiries(Site site) {

  /** In minor units; no other test waits for it. */
  static long rareAmount() {
    return ThreadLocalRandom.current().nextLong(100_000, 90_000_000);
  }

  /** The id of an order with the shop's number that costs so much. */
  String order(String number, long totalMinor) {
    return order(site.acme(), number, totalMinor);
  }

  String order(Api tenant, String number, long totalMinor) {
    String body =
        """
        {"currency":"EUR","reference":"%s","lines":[{"sku":"%s","quantity":1}],
         "adjustments":[{"label":"Freight","amountMinor":%d}]}"""
            .formatted(number, TestArchive.sku(46), totalMinor - 100);
    Answer placed = tenant.post(Api.ORDERS, body).send();
    assertThat(placed.status()).as(placed.text()).isEqualTo(201);
    return placed.orderId();
  }

  /** The id of a payment that comes by callback, and names this text as its order. */
  String money(String reference, String named, long amountMinor) {
    Settlement payment = Settlement.of(named).withAmount(amountMinor).withReference(reference);
    site.webhooks().deliver(UUID.randomUUID().toString(), payment.asCallback()).send();
    return site.rows().run("SELECT id FROM payment WHERE provider_ref = ?", reference).get(0);
  }
}
