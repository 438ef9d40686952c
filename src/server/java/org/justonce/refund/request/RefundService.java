package org.justonce.refund.request;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Catalogue;
import org.justonce.catalogue.MoveStock;
import org.justonce.catalogue.MovementResult;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.metrics.Outcome;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.DuplicateRequest;
import org.justonce.order.HistoryNote;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderLine;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderService;
import org.justonce.order.OrderStore;
import org.justonce.order.ProviderWorkDue;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.Reservations;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.OrderReceipts;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.ReportedRefund;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundPart;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundStore;
import org.justonce.refund.RefundView;
import org.justonce.refund.booking.RefundOutcomeService;

/**
 * Refunds paid orders. A refund is recorded in the caller's transaction; {@link
 * RefundOutcomeService} later records the provider's response.
 *
 * <p>Locks are taken in the same order as by {@link OrderService}.
 */
@ApplicationScoped
@Transactional
public class RefundService {
  /** The reason of the stock movement for returned units. The order's id is appended. */
  public static final String RETURN_REASON = "returned, order ";

  private OrderStore orders;
  private ReceiptLocks locks;
  private ReceiptStore receiptStore;
  private ReceiptBookkeeper bookkeeper;
  private RefundStore refunds;
  private OrderHistory history;
  private Catalogue catalogue;
  private Reservations reservations;
  private Database database;
  private Event<ProviderWorkDue> workDue;
  private Event<Outcome> outcomeMetrics;

  /** For the container. */
  public RefundService() {}

  @Inject
  public RefundService(
      OrderStore orders,
      ReceiptLocks locks,
      ReceiptStore receiptStore,
      ReceiptBookkeeper bookkeeper,
      RefundStore refunds,
      OrderHistory history,
      Catalogue catalogue,
      Reservations reservations,
      Database database,
      Event<ProviderWorkDue> workDue,
      Event<Outcome> outcomeMetrics) {
    this.orders = orders;
    this.locks = locks;
    this.receiptStore = receiptStore;
    this.bookkeeper = bookkeeper;
    this.refunds = refunds;
    this.history = history;
    this.catalogue = catalogue;
    this.reservations = reservations;
    this.database = database;
    this.workDue = workDue;
    this.outcomeMetrics = outcomeMetrics;
  }

  /**
   * Records a refund to be sent, and restocks the returned units. Refunds never exceed the amount
   * paid, even for concurrent requests, since pending refunds and disputes count too. The money
   * comes from the named payment, or otherwise {@linkplain RefundPart#allocate from as few payments
   * as needed}.
   *
   * <p>A request with the key or the reference of an earlier one gets that refund.
   *
   * <p>Rejected: 400 {@code idempotency-key-missing}; 404 {@code order-not-found}, {@code
   * payment-not-found}; 409 {@code order-state-conflict} unless the order is paid, {@code
   * refund-reference-used}, {@code idempotency-key-reused}; 422 {@code refund-too-high}, {@code
   * return-too-high}. Transaction: required.
   *
   * @param tenant who must own the order
   * @throws ProblemException 422 when the stock would exceed its limit; nothing is recorded
   */
  public RefundResult request(
      TenantScope tenant, String orderId, RefundOrder command, Arrival arrival) {
    return plan(tenant, orderId, command, arrival).execute();
  }

  /** Plans {@link #request}. Transaction: the caller's. */
  public Plan<RefundResult> plan(
      TenantScope tenant, String orderId, RefundOrder command, Arrival arrival) {
    if (command.key() == null && command.reference() == null) {
      return RefundResult.rejected(
          new Refusal(
              IdempotencyProblem.KEY_MISSING,
              "A refund needs an Idempotency-Key header or a 'reference', so that a retry does not refund again."));
    }
    database.connect();
    reservations.lockProducts(command.returnLines());
    Order order = orders.lock(tenant, orderId).orElse(null);
    if (order == null) {
      return RefundResult.rejected(OrderProblem.notFound(orderId));
    }
    Map<String, LockedReceipt> locked = locks.lockReceiptsOf(order);
    List<Refund> earlier = refunds.ofOrder(order.id());
    if (command.key() == null) {
      return planLocked(order, locked, earlier, command, arrival);
    }
    return KeyedRefund.ofOrder(order.id(), command)
        .plan(
            refunds,
            first -> repeated(partsOf(first, earlier)),
            () -> planLocked(order, locked, earlier, command, arrival));
  }

  private Plan<RefundResult> planLocked(
      Order order,
      Map<String, LockedReceipt> locked,
      List<Refund> earlier,
      RefundOrder command,
      Arrival arrival) {
    OrderReceipts receipts =
        receiptStore.ofOrder(
            order.id(),
            locked.values().stream().map(LockedReceipt::current).toArray(Receipt[]::new));
    Optional<Refund> sameKey =
        earlier.stream()
            .filter(other -> hasIdOfKey(other, earlier, command.key(), arrival.actor()))
            .findFirst();
    if (sameKey.isPresent()) {
      List<Refund> parts = partsOf(sameKey.get(), earlier);
      return command.reference() == null
              && Objects.equals(command.reason(), sameKey.get().view().reason())
              && isRepeat(parts, receipts, command)
          ? repeated(parts)
          : RefundResult.rejected(RefundKey.REUSED);
    }
    Optional<Refund> sameReference =
        earlier.stream().filter(other -> other.hasReferenceOf(command)).findFirst();
    if (sameReference.isPresent()) {
      List<Refund> parts = partsOf(sameReference.get(), earlier);
      return isRepeat(parts, receipts, command)
          ? repeated(parts)
          : RefundResult.rejected(referenceConflict(sameReference.get().id()));
    }
    Optional<Refusal> rejection =
        order.refusalToRefund().or(() -> checkReturnLines(order, earlier, command));
    if (rejection.isPresent()) {
      return RefundResult.rejected(rejection.get());
    }
    List<Refundable> refundable = receipts.refundables(command.paymentId());
    if (command.paymentId() != null && refundable.isEmpty()) {
      return RefundResult.rejected(
          new Refusal(
              PaymentProblem.PAYMENT_NOT_FOUND,
              "The order has no payment '" + command.paymentId() + "'."));
    }
    String id = RefundIds.of(order.id(), command, earlier.stream().map(Refund::id).toList());
    List<RefundPart> parts = allocateParts(id, command.amountMinor(), refundable, receipts);
    if (parts.stream().mapToLong(RefundPart::amountMinor).sum() != command.amountMinor()) {
      return RefundResult.rejected(
          parts.stream().anyMatch(part -> part.existingRefund().isPresent())
              ? referenceConflict(id)
              : amountTooHigh(order, refundable));
    }
    List<Refund> planned =
        parts.stream()
            .map(
                part ->
                    new Refund(id, part, order.id(), order.currency(), command, arrival.actor()))
            .toList();
    OrderEffect effect = order.effectOf(-command.amountMinor(), 0);
    return Plan.of(
        MoneyAtRisk.ofRefund(
            effect.withPendingRefunds(receipts.pendingMinor()),
            command.amountMinor(),
            order.currency()),
        () -> {
          planned.forEach(refund -> record(order, refund, locked.get(refund.paymentId()), arrival));
          return new RefundResult.Accepted(planned);
        });
  }

  /**
   * Whether this caller's key has made the refund. Releases up to 1.3.0 did not store the key, so
   * only the derived id tells.
   *
   * @param operator null for the order's tenant
   */
  private static boolean hasIdOfKey(
      Refund refund, List<Refund> all, RefundKey key, String operator) {
    return key != null
        && Objects.equals(operator, refund.view().requestedBy())
        && RefundIds.usedBy(
                refund.orderId(),
                key,
                totalMinor(partsOf(refund, all)),
                all.stream().map(Refund::id).toList())
            .contains(refund.id());
  }

  private static List<Refund> partsOf(Refund first, List<Refund> all) {
    return Stream.concat(Stream.of(first), all.stream().filter(other -> other.isPartOf(first)))
        .toList();
  }

  private static long totalMinor(List<Refund> parts) {
    return parts.stream().mapToLong(Refund::amountMinor).sum();
  }

  private static boolean isRepeat(List<Refund> parts, OrderReceipts receipts, RefundOrder command) {
    Refund first = parts.getFirst();
    boolean isSamePayment =
        command.paymentId() == null
            || command.amountMinor() == 0
            || command
                .paymentId()
                .equals(receipts.partOfRequest(first.id()).orElse(first.paymentId()));
    return isSamePayment && first.hasLinesOf(command) && totalMinor(parts) == command.amountMinor();
  }

  private Plan<RefundResult> repeated(List<Refund> parts) {
    return Plan.repeated(
        () -> {
          outcomeMetrics.fire(DuplicateRequest.REFUND_ALREADY_REQUESTED);
          return new RefundResult.Repeated(parts);
        });
  }

  /** Splits the amount by payment, reusing parts that were refunded before a database restore. */
  private List<RefundPart> allocateParts(
      String id, long amountMinor, List<Refundable> refundable, OrderReceipts receipts) {
    if (amountMinor == 0) {
      return List.of(new RefundPart(id, Refundable.NOTHING, 0, Optional.empty()));
    }
    List<String> ids =
        IntStream.range(0, refundable.size()).mapToObj(part -> RefundIds.ofPart(id, part)).toList();
    Map<String, RefundPart> parts = new HashMap<>();
    List<Refundable> unusedPayments = new ArrayList<>(refundable);
    for (Refundable payment : refundable) {
      for (ReportedRefund reported : receipts.receiptOf(payment.paymentId()).reportedRefunds()) {
        if (reported.refundId() != null
            && ids.contains(reported.refundId())
            && unusedPayments.contains(payment)
            && !parts.containsKey(reported.refundId())) {
          parts.put(
              reported.refundId(),
              new RefundPart(
                  reported.refundId(), payment, reported.amountMinor(), Optional.of(reported)));
          unusedPayments.remove(payment);
        }
      }
    }
    long unallocatedMinor =
        amountMinor - parts.values().stream().mapToLong(RefundPart::amountMinor).sum();
    for (Refundable source : RefundPart.allocate(unallocatedMinor, unusedPayments)) {
      long minor = source.refundableMinor();
      Optional<String> free = ids.stream().filter(other -> !parts.containsKey(other)).findFirst();
      free.ifPresent(it -> parts.put(it, new RefundPart(it, source, minor, Optional.empty())));
    }
    return ids.stream().filter(parts::containsKey).map(parts::get).toList();
  }

  private void record(Order order, Refund refund, LockedReceipt receipt, Arrival arrival) {
    refunds.add(refund);
    restock(order, refund);
    if (refund.refundRef() != null) {
      // The provider made this refund before a restore, and now its allocation is known.
      refund.copyTo(receipt);
      bookkeeper.book(receipt, arrival);
    }
    HistoryNote note =
        refund.amountMinor() == 0
            ? new HistoryNote("returned", null, null, null, arrival)
            : refund.toHistoryNote("refund-requested", arrival);
    history.noted(refund.orderId(), note, refund.requestedAt());
    workDue.fire(new ProviderWorkDue(refund.provider()));
  }

  private static Refusal referenceConflict(String refundId) {
    return new Refusal(
        OrderProblem.REFUND_REFERENCE_USED,
        "This order already has a different refund with this reference: " + refundId + ".");
  }

  private static Refusal amountTooHigh(Order order, List<Refundable> refundable) {
    return new Refusal(
        OrderProblem.REFUND_TOO_HIGH,
        "At most %s can be refunded. Pending refunds count, and a disputed payment cannot be refunded."
            .formatted(
                AmountFormat.of(
                    refundable.stream().mapToLong(Refundable::refundableMinor).sum(),
                    order.currency())));
  }

  private static Optional<Refusal> checkReturnLines(
      Order order, List<Refund> earlier, RefundOrder command) {
    Map<String, Integer> returnable = new TreeMap<>();
    order.lines().stream()
        .filter(line -> line.sku() != null)
        .forEach(line -> returnable.put(line.sku(), line.quantity()));
    for (Refund other : earlier) {
      other
          .returnedQuantities()
          .forEach((sku, quantity) -> returnable.merge(sku, -quantity, Integer::sum));
    }
    return command.returnLines().stream()
        .filter(line -> line.quantity() > returnable.getOrDefault(line.sku(), 0))
        .findFirst()
        .map(
            line ->
                new Refusal(
                    OrderProblem.RETURN_TOO_HIGH,
                    "The returned units of '%s' must be at most %d. Units of earlier refunds are already back in stock, even if the refund failed."
                        .formatted(line.sku(), returnable.getOrDefault(line.sku(), 0))));
  }

  private void restock(Order order, Refund refund) {
    for (OrderLine line : order.lines()) {
      if (line.holdsStock() && refund.returnedQuantities().containsKey(line.sku())) {
        MoveStock command =
            new MoveStock(
                line.sku(),
                refund.returnedQuantities().get(line.sku()),
                "refund:" + refund.id(),
                RETURN_REASON + order.id());
        if (catalogue.moveStock(command, "refund") instanceof MovementResult.Rejected rejected) {
          throw new ProblemException(rejected.problem());
        }
      }
    }
  }

  /** All refunds that were requested for an order, oldest first; empty for an unknown order. */
  public Optional<List<Refund>> ofOrder(TenantScope tenant, String orderId) {
    return orders.find(tenant, orderId).map(order -> refunds.ofOrder(order.id()));
  }

  /** The refund with this id, of any tenant. */
  public Optional<Refund> find(String id) {
    database.connect();
    return refunds.find(id);
  }

  /** Returns a page of refunds; a null status matches all. Transaction: required. */
  public List<RefundView> list(
      TenantScope tenant, RefundStatus status, TimeSlice slice, int limit) {
    database.connect();
    return refunds.page(tenant, status, slice, limit).stream().map(Refund::view).toList();
  }
}
