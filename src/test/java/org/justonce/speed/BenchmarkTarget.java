package org.justonce.speed;

import java.time.Duration;
import org.justonce.it.rig.Site;

/** A server under benchmark, with its own tenant and load-generating clients. */
final class BenchmarkTarget {

  private final SpeedSettings settings;
  private final Site site;
  private final Shop shop;
  private final Clients clients;
  private final PaymentResults payments;

  BenchmarkTarget(Site site, SpeedSettings settings) {
    this.settings = settings;
    this.site = site;
    this.payments = new PaymentResults(site);
    this.shop = Shop.open(site);
    this.clients = new Clients(shop, settings.clients());
  }

  void warmUp(Kind... requestKinds) {
    clients.warmUp(site.server(), settings.warmUp(), requestKinds);
    shop.awaitEvents();
  }

  void warmUpPayments() {
    ServerJvm.untilCompiled(site.server(), () -> measurePayments().requests());
  }

  /** Measures requests of one kind, including the time until their events are sent. */
  Slice measure(Kind requestKind) {
    Duration serverCpuBefore = ServerJvm.busy(site.server());
    DatabaseCpuTime databaseCpuBefore = DatabaseCpuTime.of(site.rows());
    long startNs = System.nanoTime();
    Slice measurement = clients.send(Slice.Limit.of(settings.slice()), requestKind);
    shop.awaitEvents();
    return new Slice(
        Duration.ofNanos(System.nanoTime() - startNs),
        measurement.latenciesNs(),
        ServerJvm.busy(site.server()).minus(serverCpuBefore),
        DatabaseCpuTime.of(site.rows()).since(databaseCpuBefore));
  }

  Slice measurePayments() {
    Duration serverCpuBefore = ServerJvm.busy(site.server());
    Slice measurement = payments.consume("paid-", settings.messages());
    shop.awaitEvents();
    long outboxDrainMs =
        site.rows()
            .count(
                """
                  SELECT CEIL(1000 * EXTRACT(EPOCH FROM
                    (SELECT MAX(sent_at) FROM outbox) - (SELECT MAX(recorded_at) FROM payment)))""");
    return new Slice(
        measurement.elapsed().plusMillis(outboxDrainMs),
        measurement.latenciesNs(),
        ServerJvm.busy(site.server()).minus(serverCpuBefore),
        Duration.ZERO);
  }

  void verifyStoredOrders() {
    shop.require(clients.orders(), clients.keys());
  }
}
