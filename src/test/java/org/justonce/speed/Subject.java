package org.justonce.speed;

import java.time.Duration;
import org.justonce.it.rig.Site;

/** A server, and clients of a shop of their own. */
final class Subject {

  private final SpeedSettings settings;
  private final Site site;
  private final Shop shop;
  private final Clients clients;
  private final PaymentResults payments;

  Subject(Site site, SpeedSettings settings) {
    this.settings = settings;
    this.site = site;
    this.payments = new PaymentResults(site);
    this.shop = Shop.open(site);
    this.clients = new Clients(shop, settings.clients());
  }

  void warmUp(Kind... kinds) {
    clients.warmUp(site.server(), settings.warmUp(), kinds);
    shop.awaitEvents();
  }

  void warmUpPayments() {
    ServerJvm.untilCompiled(site.server(), () -> takePayments().requests());
  }

  Slice measure(Kind kind) {
    Duration busy = ServerJvm.busy(site.server());
    DatabaseWork database = DatabaseWork.of(site.rows());
    long begun = System.nanoTime();
    Slice sent = clients.send(Slice.Limit.of(settings.slice()), kind);
    shop.awaitEvents();
    return new Slice(
        Duration.ofNanos(System.nanoTime() - begun),
        sent.latenciesNs(),
        ServerJvm.busy(site.server()).minus(busy),
        DatabaseWork.of(site.rows()).since(database));
  }

  Slice takePayments() {
    Duration busy = ServerJvm.busy(site.server());
    Slice taken = payments.consume("paid-", settings.messages());
    shop.awaitEvents();
    long untilSentMs =
        site.rows()
            .count(
                """
                  SELECT CEIL(1000 * EXTRACT(EPOCH FROM
                    (SELECT MAX(sent_at) FROM outbox) - (SELECT MAX(recorded_at) FROM payment)))""");
    return new Slice(
        taken.elapsed().plusMillis(untilSentMs),
        taken.latenciesNs(),
        ServerJvm.busy(site.server()).minus(busy),
        Duration.ZERO);
  }

  void check() {
    shop.require(clients.orders(), clients.keys());
  }
}
