package org.justonce.order.job;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.justonce.background.SparingLook;
import org.justonce.log.CallContext;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.order.DeadlineService;
import org.justonce.order.OrderService;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.OverdueOrder;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.recovery.RecoveryMonitor;
import org.justonce.setting.Setting;

/**
 * The periodic jobs that expire unpaid orders and announce overdue invoices, with one transaction
 * per order. Each node shuffles its batch, so that nodes seldom wait for each other's locks.
 */
@ApplicationScoped
public class OrderExpiry {

  private static final Log LOG = Log.of(OrderExpiry.class);
  private static final int BATCH_SIZE = 200;

  @EJB private OrderService orders;
  @Inject private DeadlineService deadlines;
  @Inject private RecoveryMonitor restoreMonitor;

  @Inject private OrderQueries queries;
  @Inject private Database database;

  @Inject
  @Configured(Setting.ORDER_EXPIRY_INTERVAL)
  private Duration interval;

  void schedule(@Observes JobSchedule jobs) {
    scheduleJob(jobs, "Expiry of unpaid orders", queries::findPastExpiry, orders::expire);
    scheduleJob(
        jobs, "Notices of overdue invoices", queries::findPastDue, deadlines::announceOverdue);
  }

  private void scheduleJob(
      JobSchedule jobs,
      String name,
      BiFunction<OverdueOrder, Integer, List<OverdueOrder>> findBatch,
      Consumer<String> action) {
    SparingLook queryThrottle = new SparingLook(); // Skips runs after slow queries.
    jobs.every(interval, name, () -> processAll(queryThrottle, findBatch, action));
  }

  /**
   * One failing order must not block the others, so the first failure is thrown after all orders
   * were tried. It is thrown immediately only when the database is unavailable.
   */
  private void processAll(
      SparingLook queryThrottle,
      BiFunction<OverdueOrder, Integer, List<OverdueOrder>> findBatch,
      Consumer<String> action) {
    List<RuntimeException> failures = new ArrayList<>();
    List<OverdueOrder> batch =
        queryThrottle.look(() -> findBatch.apply(null, BATCH_SIZE)).orElse(List.of());
    if (!batch.isEmpty()) {
      // Check for a database restore first, which may have lost the payments of these orders.
      restoreMonitor.checkNow();
      batch = findBatch.apply(null, BATCH_SIZE);
    }
    while (!batch.isEmpty()) {
      List<OverdueOrder> shuffled = new ArrayList<>(batch);
      Collections.shuffle(shuffled);
      for (OverdueOrder order : shuffled) {
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        CallContext.ofWork()
            .order(order.orderId())
            .run(() -> process(order.orderId(), action, failures));
      }
      batch = findBatch.apply(batch.get(batch.size() - 1), BATCH_SIZE);
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  /** A locked order is left to the next run. */
  private void process(String orderId, Consumer<String> action, List<RuntimeException> failures) {
    try {
      action.accept(orderId);
    } catch (RuntimeException e) {
      switch (database.classify(e)) {
        case UNAVAILABLE -> throw e;
        case BUSY -> LOG.trace("Order is locked and left to the next run: " + orderId, e);
        case OTHER -> {
          LOG.trace("Cannot change an order: " + orderId, e);
          failures.add(e);
        }
      }
    }
  }
}
