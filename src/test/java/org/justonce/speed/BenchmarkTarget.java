package org.justonce.speed;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.justonce.accounting.journal.JournalJobs;
import org.justonce.it.rig.Site;

/** A server under benchmark, with its own tenant ({@link Shop}) and load-generating clients. */
final class BenchmarkTarget {

  /** A shorter slice of payments would mostly miss the journal's posting of them. */
  private static final Duration SHORTEST_PAID_SLICE = JournalJobs.INTERVAL.multipliedBy(2);

  private final SpeedSettings settings;
  private final Site system;
  private final Shop shop;
  private final Clients clients;
  private final PaymentResults paymentMessages;

  BenchmarkTarget(Site system, SpeedSettings settings) {
    this.settings = settings;
    this.system = system;
    this.paymentMessages = new PaymentResults(system);
    this.shop = Shop.open(system);
    this.clients = new Clients(shop, settings.clients());
  }

  void warmUp(Kind... requestKinds) {
    clients.warmUp(system.server(), settings.warmUp(), requestKinds);
    shop.awaitEvents();
  }

  /** Gives the shop unpaid orders, after which {@link #verifyStoredOrders} no longer applies. */
  BenchmarkTarget withUnpaidOrders(int count) {
    shop.addUnpaid(count);
    return this;
  }

  void warmUpPayments() {
    ServerJvm.untilCompiled(system.server(), () -> measurePayments().requests());
  }

  /**
   * Takes one measurement ({@link Slice}), which lasts until all resulting events are sent. Its CPU
   * times also include the journal's posting of the last payments.
   */
  Slice measure(Kind requestKind) {
    Duration length =
        requestKind == Kind.PAID
            ? Collections.max(List.of(settings.slice(), SHORTEST_PAID_SLICE))
            : settings.slice();
    Duration serverCpuBefore = ServerJvm.busy(system.server());
    DatabaseCpuTime databaseCpuBefore = DatabaseCpuTime.of(system.rows());
    long startNs = System.nanoTime();
    Slice measurement = clients.send(Slice.Limit.of(length), requestKind);
    shop.awaitEvents();
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);
    if (requestKind == Kind.PAID) {
      shop.awaitJournal();
    }
    return new Slice(
        elapsed,
        measurement.latenciesNs(),
        ServerJvm.busy(system.server()).minus(serverCpuBefore),
        DatabaseCpuTime.of(system.rows()).since(databaseCpuBefore));
  }

  Slice measurePayments() {
    Duration serverCpuBefore = ServerJvm.busy(system.server());
    Slice measurement = paymentMessages.consume("paid-", settings.messages());
    shop.awaitEvents();
    shop.awaitJournal();
    long outboxDrainMs =
        system
            .rows()
            .count(
                """
                  SELECT CEIL(1000 * EXTRACT(EPOCH FROM
                    (SELECT MAX(sent_at) FROM outbox) - (SELECT MAX(recorded_at) FROM payment)))""");
    return new Slice(
        measurement.elapsed().plusMillis(outboxDrainMs),
        measurement.latenciesNs(),
        ServerJvm.busy(system.server()).minus(serverCpuBefore),
        Duration.ZERO);
  }

  void verifyStoredOrders() {
    shop.require(clients.orders(), clients.keys());
  }
}
