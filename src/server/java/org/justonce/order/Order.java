package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.io.StringReader;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.order.command.Adjustment;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.payment.receipt.OrderReceipts;
import org.justonce.platform.SqlChange;

/**
 * An order of a tenant.
 *
 * <p>It starts as {@code INVENTORY_RESERVED}, with its units taken out of the stock. From there it
 * becomes {@code PAID} when nothing is due any more, or {@code CANCELLED} by its client, or {@code
 * EXPIRED} by time; these three states are final. The state decides, not the clock: a payment that
 * finds {@code INVENTORY_RESERVED} is applied, however late. An order that costs nothing needs no
 * payment. An "uncollectable" order is {@code CANCELLED} with its debt written off, and keeps its
 * units and payments.
 *
 * <p>The caller locks the order's row and checks before each change: {@link #refusalToAllocate} and
 * {@link #refusalToCancel} return the reason against it. A change that is not allowed throws.
 */
@Entity
@Table(name = "customer_order")
public class Order {

  /** Marks erased metadata. It matches any metadata, so that a retry still finds its order. */
  private static final String ERASED = "{}";

  @Id private String id;

  private String tenant;

  @Enumerated(EnumType.STRING)
  private OrderStatus status;

  @Embedded private Balance balance;

  @Column(name = "last_sequence")
  private int lastSequence;

  @Version private int version;

  @Column(name = "created_at")
  private Instant createdAt;

  @Embedded private Deadlines deadlines;

  @Embedded private OrderAuthorization authorization;

  private String reference;

  /** JSON; null for none. */
  private String metadata;

  /** JSON; null for none. */
  private String adjustments;

  /** Has no initializer: EclipseLink would treat the list as loaded, and read it at each lock. */
  @OneToMany(mappedBy = "order", cascade = CascadeType.PERSIST)
  private List<OrderLine> lines;

  /** For JPA. */
  protected Order() {}

  /**
   * A new order whose lines are reserved.
   *
   * @param expiresAt the effective expiry, which overrides the one requested in the details
   * @throws ArithmeticException when the total does not fit a {@code long}
   */
  Order(
      String id,
      String tenant,
      String currency,
      List<OrderLine> lines,
      OrderDetails details,
      Instant createdAt,
      Instant expiresAt) {
    this.id = id;
    this.tenant = tenant;
    this.balance = new Balance(currency, lines, details);
    this.lines = new ArrayList<>(lines);
    lines.forEach(line -> line.setOrder(this));
    this.reference = details.reference();
    this.metadata = details.metadata().isEmpty() ? null : details.metadata().toString();
    this.adjustments =
        details.adjustments().isEmpty() ? null : Adjustment.json(details.adjustments()).toString();
    this.status = OrderStatus.INVENTORY_RESERVED;
    this.createdAt = createdAt;
    this.deadlines = new Deadlines(expiresAt, details.dueAt());
    this.authorization = new OrderAuthorization(details.manualCapture());
  }

  /** Creates a read-only order from its row, without its lines. */
  Order(ResultSet row) throws SQLException {
    id = row.getString("id");
    tenant = row.getString("tenant");
    status = OrderStatus.valueOf(row.getString("status"));
    balance = new Balance(row);
    lastSequence = row.getInt("last_sequence");
    version = row.getInt("version");
    createdAt = row.getTimestamp("created_at").toInstant();
    deadlines = new Deadlines(row);
    authorization = new OrderAuthorization(row);
    reference = row.getString("reference");
    metadata = row.getString("metadata");
    adjustments = row.getString("adjustments");
  }

  /** The statement that inserts a new order without its lines, as JPA would. */
  SqlChange insert() {
    version = 1;
    Timestamp dueAt = deadlines.dueAt().map(Timestamp::from).orElse(null);
    return SqlChange.of(
        """
            INSERT INTO customer_order
              (id, tenant, status, last_sequence, version, created_at, expires_at, reference,
               metadata, adjustments, currency, total_minor, partial_payments, manual_capture,
               due_at, overdue_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
        id,
        tenant,
        status.name(),
        lastSequence,
        version,
        Timestamp.from(createdAt),
        Timestamp.from(expiresAt()),
        reference,
        metadata,
        adjustments,
        currency(),
        totalMinor(),
        balance.allowsPartialPayments() ? 1 : 0,
        isManualCapture() ? 1 : 0,
        dueAt,
        dueAt);
  }

  /**
   * Whether the command describes this same order. Deadlines are not compared. {@code OrderIds}
   * hashes the same fields.
   */
  boolean matches(PlaceOrder command) {
    Map<PlaceOrder.Line, Long> ownLines =
        lines.stream().collect(Collectors.groupingBy(OrderLine::toRequest, Collectors.counting()));
    Map<PlaceOrder.Line, Long> requestedLines =
        command.lines().stream()
            .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
    return currency().equals(command.currency())
        && ownLines.equals(requestedLines)
        && (ERASED.equals(metadata) || metadata().equals(command.details().metadata()))
        && adjustments().equals(command.details().adjustments())
        && isManualCapture() == command.details().manualCapture()
        && balance.allowsPartialPayments() == command.details().partialPayments();
  }

  /** Whether the order is open, paid or uncollectable, so that its reference cannot be reused. */
  boolean isLive() {
    return isWaiting() || status == OrderStatus.PAID || isUncollectable();
  }

  /** Whether the order is still open after its expiry, with no payment processing or on hold. */
  boolean isPastExpiry(Instant now) {
    return isWaiting() && !expiresAt().isAfter(now) && !isPaymentProcessing() && !isHeld();
  }

  /** Whether the order is an invoice that is unpaid after its due date. */
  boolean isOverdue(Instant now) {
    return isWaiting() && deadlines.dueAt().filter(due -> !due.isAfter(now)).isPresent();
  }

  boolean isPaymentProcessing() {
    return isWaiting() && deadlines.isPaymentProcessing() && !isHeld();
  }

  public boolean isWaiting() {
    return status == OrderStatus.INVENTORY_RESERVED;
  }

  boolean holdsStock() {
    return lines.stream().anyMatch(OrderLine::holdsStock);
  }

  /** The lines that reserve stock, by SKU, which is the order in which products are locked. */
  List<OrderLine> stockLines() {
    return lines.stream()
        .filter(OrderLine::holdsStock)
        .sorted(Comparator.comparing(OrderLine::sku))
        .toList();
  }

  boolean isManualCapture() {
    return authorization.isManual();
  }

  /** Whether the order is open and secured by an authorization hold at a provider. */
  public boolean isHeld() {
    return isWaiting() && authorization.isHeldOrCapturing();
  }

  boolean isCapturing() {
    return isWaiting() && authorization.isCapturing();
  }

  /** Copies the state of the authorization hold. The order cannot expire while it is held. */
  void setCurrentHold(PaymentAuthorization hold) {
    authorization.copyFrom(hold);
    deadlines.setExpirySuspended(isHeld());
  }

  boolean isCurrentHold(PaymentAuthorization hold) {
    return authorization.isCopyOf(hold);
  }

  /** Returns the current authorization; null for none. */
  AuthorizationView authorization() {
    return authorization.view();
  }

  /**
   * Marks an open order as paid if nothing is due.
   *
   * @return whether this call marked it as paid
   */
  boolean settleIfNothingDue() {
    OrderBalance amounts = amounts();
    boolean isSettled = isWaiting() && amounts.outstandingMinor() == 0;
    if (isSettled) {
      end(OrderStatus.PAID);
      setAmounts(amounts);
    }
    return isSettled;
  }

  /**
   * Why the payment does not fit. The state is checked first; a paid order takes only what it is
   * owed or has written off.
   */
  Optional<Refusal> refusalToAllocate(PaymentFact fact, AmountRule rule) {
    return switch (PaymentCase.ofNew(this, fact, rule, Door.OPERATOR)) {
      case NEW_AND_FITTING -> Optional.empty();
      case WRONG_AMOUNT -> Optional.of(amountMismatch());
      default -> Optional.of(stateConflict());
    };
  }

  Receivable receivable() {
    return new Receivable(status, amounts(), balance.allowsPartialPayments(), isManualCapture());
  }

  /** Why the order takes no payment of any amount; empty if it waits for one. */
  Optional<Refusal> refusalUnlessWaiting() {
    return isWaiting() ? Optional.empty() : Optional.of(stateConflict());
  }

  Refusal stateConflict() {
    return new Refusal(OrderProblem.ORDER_STATE_CONFLICT, "The order is " + status + ".");
  }

  /** The rejection of a payment whose amount or currency differs from the amount due. */
  Refusal amountMismatch() {
    long outstandingMinor = dueMinor() + owedMinor();
    return new Refusal(
        PaymentProblem.AMOUNT_MISMATCH,
        balance.allowsPartialPayments()
                || (outstandingMinor > 0 && outstandingMinor != totalMinor())
            ? "The amount due is " + AmountFormat.of(outstandingMinor, currency()) + "."
            : "The order's total is " + AmountFormat.of(totalMinor(), currency()) + ".");
  }

  /**
   * Applies a payment, and settles an open order if nothing more is due.
   *
   * @return whether this call marked the order as paid
   * @throws IllegalStateException when {@link #refusalToAllocate} returns a rejection
   */
  boolean markPaid(PaymentFact fact, AmountRule rule) {
    requireNoRejection(refusalToAllocate(fact, rule));
    add(fact.amountMinor(), amounts().writeOffFor(fact.amountMinor(), rule));
    return settleIfNothingDue();
  }

  /** Adds to the amounts paid and written off, without a change of status. */
  void add(long paymentMinor, long writeOffMinor) {
    setAmounts(amounts().plus(paymentMinor, writeOffMinor));
  }

  /** Adds the part of a payment that has gone back already, and so pays nothing. */
  void addReturned(long minor) {
    setAmounts(amounts().plusReturned(minor));
  }

  /** Describes a planned call of {@link #add}. */
  public OrderEffect effectOf(long paymentMinor, long writeOffMinor) {
    OrderBalance before = amounts();
    long reversedMinor = before.refundedMinor() + before.disputedMinor();
    return new OrderEffect(
        id, tenant, before.outstandingMinor(), reversedMinor, paymentMinor, 0, writeOffMinor);
  }

  /** Describes the planned application of a payment, of which some may have gone back already. */
  public OrderEffect effectOf(long paymentMinor, long returnedMinor, AmountRule rule) {
    long writeOffMinor = amounts().writeOffFor(paymentMinor - returnedMinor, rule);
    return effectOf(paymentMinor, writeOffMinor).withReturned(returnedMinor);
  }

  /** What counts towards the approval threshold in a decision about only this order. */
  public MoneyAtRisk riskOf(OrderEffect effect, long amountMinor, long atRiskMinor) {
    return MoneyAtRisk.onOrders(List.of(effect), amountMinor, atRiskMinor, currency());
  }

  public OrderBalance amounts() {
    return balance.amounts(status == OrderStatus.PAID);
  }

  /** Whatever an uncollectable order lacks is written off. */
  private void setAmounts(OrderBalance amounts) {
    long givenUpMinor = isUncollectable() ? amounts.outstandingMinor() : 0;
    balance.store(amounts.plus(0, givenUpMinor), status == OrderStatus.PAID);
  }

  /** Takes what is refunded, disputed and lost from the money behind the order. */
  void setReversals(OrderReceipts receipts) {
    setAmounts(balance.withReversals(receipts, status));
  }

  boolean isUncollectable() {
    return receivable().isUncollectable();
  }

  /** The amount that has been paid towards the order. */
  long paidMinor() {
    return amounts().paidMinor();
  }

  public long dueMinor() {
    return isWaiting() ? amounts().outstandingMinor() : 0;
  }

  /** What a paid order lacks again, after a lost dispute or a correction. */
  public long owedMinor() {
    return status == OrderStatus.PAID ? amounts().outstandingMinor() : 0;
  }

  /** Whether the order has ended, and keeps its payments. */
  boolean isRefundable() {
    return status == OrderStatus.PAID || isUncollectable();
  }

  public Optional<Refusal> refusalToRefund() {
    return isRefundable() ? Optional.empty() : Optional.of(stateConflict());
  }

  /** Why the order cannot be cancelled; empty if it can, or already is. */
  Optional<Refusal> refusalToCancel() {
    return switch (status) {
      case INVENTORY_RESERVED, CANCELLED -> Optional.empty();
      case PAID, EXPIRED -> Optional.of(stateConflict());
    };
  }

  /**
   * Cancels the order. The caller must release its stock, once.
   *
   * @throws IllegalStateException when {@link #refusalToCancel} returns a rejection
   */
  void cancel() {
    requireNoRejection(refusalToCancel());
    end(OrderStatus.CANCELLED);
  }

  /**
   * Expires the order. The caller must release its stock, once.
   *
   * @throws IllegalStateException when it does not wait for a payment
   */
  void expire() {
    requireNoRejection(refusalUnlessWaiting());
    end(OrderStatus.EXPIRED);
  }

  private void end(OrderStatus finalStatus) {
    status = finalStatus;
    deadlines.cancelOverdueNotice();
  }

  private static void requireNoRejection(Optional<Refusal> rejection) {
    if (rejection.isPresent()) {
      throw new IllegalStateException(rejection.get().toString());
    }
  }

  /** Allocates the sequence number of the order's next event. The caller holds the lock. */
  int nextSequence() {
    lastSequence++;
    return lastSequence;
  }

  public String id() {
    return id;
  }

  public String tenant() {
    return tenant;
  }

  OrderStatus status() {
    return status;
  }

  Balance balance() {
    return balance;
  }

  public String currency() {
    return balance.currency();
  }

  public long totalMinor() {
    return balance.totalMinor();
  }

  int version() {
    return version;
  }

  Instant createdAt() {
    return createdAt;
  }

  Instant expiresAt() {
    return deadlines.expiresAt();
  }

  Deadlines deadlines() {
    return deadlines;
  }

  /** The shop's own order number; null for none. */
  public String reference() {
    return reference;
  }

  public void eraseMetadata() {
    metadata = metadata == null ? null : ERASED;
  }

  JsonObject metadata() {
    return metadata == null ? JsonValue.EMPTY_JSON_OBJECT : parseJson(metadata).asJsonObject();
  }

  List<Adjustment> adjustments() {
    return adjustments == null
        ? List.of()
        : Adjustment.fromJson(parseJson(adjustments).asJsonArray());
  }

  private static JsonStructure parseJson(String json) {
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      return reader.read();
    }
  }

  /** The lines in the order in which they were placed, however they were fetched. */
  public List<OrderLine> lines() {
    List<OrderLine> sorted = new ArrayList<>(lines);
    sorted.sort(Comparator.comparingInt(OrderLine::lineNumber));
    return List.copyOf(sorted);
  }
}
