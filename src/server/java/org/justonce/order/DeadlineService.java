package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.order.command.ExtendOrder;
import org.justonce.payment.Arrival;
import org.justonce.platform.FieldError;
import org.justonce.sql.StoredInstant;

/** Moves orders' deadlines, and publishes events for overdue orders. Transaction: required. */
@ApplicationScoped
@Transactional
public class DeadlineService {

  private OrderStore orders;
  private OrderPlacement placement;
  private OrderHistory history;

  /** For the container. */
  public DeadlineService() {}

  @Inject
  DeadlineService(OrderStore orders, OrderPlacement placement, OrderHistory history) {
    this.orders = orders;
    this.placement = placement;
    this.history = history;
  }

  /**
   * Moves the due date or the expiry of an order. A concurrent expiry wins if it locks the order
   * first.
   *
   * <p>Rejected: 404 {@code order-not-found}; 409 {@code order-state-conflict} unless it is unpaid.
   */
  public ChangeResult extend(
      TenantScope tenant, String orderId, ExtendOrder command, Arrival arrival) {
    Order order = orders.lock(tenant, orderId).orElse(null);
    Optional<Refusal> refusal =
        order == null ? Optional.of(OrderProblem.notFound(orderId)) : order.refusalUnlessWaiting();
    if (refusal.isPresent()) {
      return new ChangeResult.Refused(refusal.get());
    }
    List<FieldError> errors = validate(order, command);
    if (!errors.isEmpty()) {
      return new ChangeResult.Invalid(errors);
    }
    boolean hasChanged = order.deadlines().reschedule(command.dueAt(), command.expiresAt());
    if (hasChanged) {
      history.noted(order.id(), new HistoryNote("extended", null, null, null, arrival));
      orders.flush();
    }
    return new ChangeResult.Changed(orders.view(order), !hasChanged);
  }

  private List<FieldError> validate(Order order, ExtendOrder command) {
    Optional<Instant> dueAt = order.deadlines().dueAt();
    if (command.dueAt() != null && dueAt.isEmpty()) {
      return List.of(
          new FieldError("dueAt", "form", "is only for an order that was placed with one"));
    }
    return Deadlines.validate(
        command.dueAt() == null ? dueAt.orElse(null) : command.dueAt(),
        command.expiresAt(),
        command.expiresAt() == null
            ? order.expiresAt()
            : placement.latestExpiry(dueAt.isPresent(), order.holdsStock(), order.createdAt()));
  }

  /** Sends {@code order.overdue} once for each due date that passes on the database's clock. */
  public void announceOverdue(String orderId) {
    Optional<Order> found = orders.lockPastDue(orderId);
    found.ifPresent(order -> order.deadlines().cancelOverdueNotice());
    found.filter(Order::isWaiting).ifPresent(this::publishOverdueEvent);
  }

  private void publishOverdueEvent(Order order) {
    Instant now = StoredInstant.now();
    String dueAt = order.deadlines().dueAt().orElseThrow().toString();
    orders.appendEventOnce(
        order,
        OrderEvent.about(
            order,
            "order.overdue",
            dueAt,
            JSON.createObjectBuilder()
                .add("dueAt", dueAt)
                .add("paidMinor", order.paidMinor())
                .add("dueMinor", order.dueMinor()),
            now));
    history.noted(
        order.id(), HistoryNote.of("overdue", order, order.dueMinor(), null, Arrival.byNobody()));
  }
}
