package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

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
import org.justonce.order.authorization.AuthorizationView;
import org.justonce.order.authorization.OrderAuthorization;
import org.justonce.order.authorization.PaymentAuthorization;
import org.justonce.order.value.Adjustment;
import org.justonce.order.value.Deadlines;
import org.justonce.order.value.OrderDetails;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.OrderStatus;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PlaceOrder;
import org.justonce.order.value.Refusal;
import org.justonce.platform.SqlChange;

/**
 * An order of a tenant.
 *
 * <p>It is born {@code INVENTORY_RESERVED}, its pieces taken out of the stock. From there it
 * becomes {@code PAID} when nothing is due any more, or {@code CANCELLED} by its client, or {@code
 * EXPIRED} by time; nothing leaves these three. The state decides, not the clock: a payment that
 * finds {@code INVENTORY_RESERVED} is applied, however late. An order that costs nothing needs no
 * payment.
 *
 * <p>Each change is made under the lock of the order's row and first asked about: {@link
 * #refusalToPay} and {@link #refusalToCancel} say why not, the changing methods throw when the
 * question was not asked.
 */
@Entity
@Table(name = "customer_order")
public class Order {

  /**
   * In place of metadata that there was. Any other fits it, so that a retry still finds its order.
   */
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

  /** Without an initial value: EclipseLink would take it for loaded, and read it with each lock. */
  @OneToMany(mappedBy = "order", cascade = CascadeType.PERSIST)
  private List<OrderLine> lines;

  /** For JPA. */
  protected Order() {}

  /**
   * A new order whose lines are reserved.
   *
   * @param expiresAt whatever the details wish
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
    lines.forEach(line -> line.putInto(this));
    this.reference = details.reference();
    this.metadata = details.metadata().isEmpty() ? null : details.metadata().toString();
    this.adjustments =
        details.adjustments().isEmpty() ? null : Adjustment.json(details.adjustments()).toString();
    this.status = OrderStatus.INVENTORY_RESERVED;
    this.createdAt = createdAt;
    this.deadlines = new Deadlines(expiresAt, details.dueAt());
    this.authorization = new OrderAuthorization(details.manualCapture());
  }

  /** A copy of its row, without its lines, for reading only. */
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

  /** The statements that insert a new order with its lines, as JPA would. */
  List<SqlChange> inserts() {
    version = 1;
    Timestamp dueAt = deadlines.dueAt().map(Timestamp::from).orElse(null);
    List<SqlChange> inserts = new ArrayList<>();
    inserts.add(
        SqlChange.of(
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
            balance.takesParts() ? 1 : 0,
            isManualCapture() ? 1 : 0,
            dueAt,
            dueAt));
    lines.forEach(line -> inserts.add(line.insert(id)));
    return inserts;
  }

  /** Whether the command says what this order was placed for; until when matters not. */
  boolean isPlacedBy(PlaceOrder command) {
    Map<PlaceOrder.Line, Long> own =
        lines.stream().collect(Collectors.groupingBy(OrderLine::asAsked, Collectors.counting()));
    Map<PlaceOrder.Line, Long> wanted =
        command.lines().stream()
            .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
    return currency().equals(command.currency())
        && own.equals(wanted)
        && (ERASED.equals(metadata) || metadata().equals(command.details().metadata()))
        && adjustments().equals(command.details().adjustments())
        && isManualCapture() == command.details().manualCapture()
        && balance.takesParts() == command.details().partialPayments();
  }

  /** Whether it waits for its payment or is paid, so that no other takes its place. */
  boolean isLive() {
    return status == OrderStatus.INVENTORY_RESERVED || status == OrderStatus.PAID;
  }

  /** Whether it waits for a payment though its time is over. */
  boolean isPastExpiry(Instant now) {
    return isWaiting() && !expiresAt().isAfter(now) && !isPaymentProcessing() && !isHeld();
  }

  /** Whether it is an invoice that is unpaid after its due date. */
  boolean isOverdue(Instant now) {
    return isWaiting() && deadlines.dueAt().filter(due -> !due.isAfter(now)).isPresent();
  }

  boolean isPaymentProcessing() {
    return isWaiting() && deadlines.awaitsProcessing() && !isHeld();
  }

  boolean isWaiting() {
    return status == OrderStatus.INVENTORY_RESERVED;
  }

  boolean holdsStock() {
    return lines.stream().anyMatch(OrderLine::holdsStock);
  }

  boolean isManualCapture() {
    return authorization.isManual();
  }

  /** Whether it waits, and a provider holds money that it can still get. */
  boolean isHeld() {
    return isWaiting() && authorization.securesOrder();
  }

  boolean isCapturing() {
    return isWaiting() && authorization.isCapturing();
  }

  /** Makes it the order's authorization, or takes its change. */
  void show(PaymentAuthorization hold) {
    authorization.copy(hold);
    deadlines.suspend(isHeld());
  }

  boolean shows(PaymentAuthorization hold) {
    return authorization.isCopyOf(hold);
  }

  /** Null for none. */
  AuthorizationView authorization() {
    return authorization.view();
  }

  /**
   * Ends the wait for a payment if there is nothing to pay.
   *
   * @return whether there is nothing
   */
  boolean settleIfFree() {
    boolean isFree = totalMinor() == 0 && status == OrderStatus.INVENTORY_RESERVED;
    if (isFree) {
      end(OrderStatus.PAID);
    }
    return isFree;
  }

  /** Why the order cannot take the payment, the state before the amount; empty if it can. */
  Optional<Refusal> refusalToPay(PaymentFact fact) {
    Optional<Refusal> refusal = refusalUnlessWaiting();
    if (refusal.isEmpty() && !balance.fits(fact)) {
      return Optional.of(amountMismatch());
    }
    return refusal;
  }

  /** Why the order takes no payment of any amount; empty if it waits for one. */
  Optional<Refusal> refusalUnlessWaiting() {
    return status == OrderStatus.INVENTORY_RESERVED ? Optional.empty() : Optional.of(conflict());
  }

  private Refusal conflict() {
    return new Refusal(OrderProblem.ORDER_STATE_CONFLICT, "The order is " + status + ".");
  }

  /** The refusal of a payment that is not what is due. */
  Refusal amountMismatch() {
    return new Refusal(
        OrderProblem.AMOUNT_MISMATCH,
        balance.takesParts()
            ? "The amount due is " + dueMinor() + " " + currency() + " in minor units."
            : "The order's total is " + totalMinor() + " " + currency() + " in minor units.");
  }

  /**
   * Takes a payment, and settles the order if nothing more is due.
   *
   * @throws IllegalStateException when {@link #refusalToPay} would refuse
   */
  void markPaid(PaymentFact fact) {
    requireNoRefusal(refusalToPay(fact));
    if (balance.take(fact)) {
      end(OrderStatus.PAID);
    }
  }

  /**
   * Settles the order by a payment of another amount than what is due.
   *
   * @throws IllegalStateException when {@link #canAccept} says no
   */
  void acceptAsPaid(PaymentFact fact) {
    if (!canAccept(fact)) {
      throw new IllegalStateException("it cannot be accepted");
    }
    balance.accept(fact);
    end(OrderStatus.PAID);
  }

  /** Whether it waits, and the payment is in its currency but not what is due. */
  boolean canAccept(PaymentFact fact) {
    return status == OrderStatus.INVENTORY_RESERVED && balance.differsFrom(fact);
  }

  /** What has been paid and counts for it. */
  long paidMinor() {
    return balance.paidMinor(status == OrderStatus.PAID);
  }

  /** What is still to be paid. */
  long dueMinor() {
    return status == OrderStatus.INVENTORY_RESERVED ? balance.dueMinor() : 0;
  }

  /** Why no money of the order can be given back; empty if it is paid. */
  Optional<Refusal> refusalToRefund() {
    return status == OrderStatus.PAID ? Optional.empty() : Optional.of(conflict());
  }

  /** Why the order cannot be cancelled; empty if it can, or already is. */
  Optional<Refusal> refusalToCancel() {
    return switch (status) {
      case INVENTORY_RESERVED, CANCELLED -> Optional.empty();
      case PAID, EXPIRED -> Optional.of(conflict());
    };
  }

  /**
   * Gives the order up; its pieces are the caller's to release, once.
   *
   * @return whether it was waiting until now; false when it was cancelled before
   * @throws IllegalStateException when {@link #refusalToCancel} would refuse
   */
  boolean cancel() {
    requireNoRefusal(refusalToCancel());
    boolean wasWaiting = status == OrderStatus.INVENTORY_RESERVED;
    balance.giveUp();
    end(OrderStatus.CANCELLED);
    return wasWaiting;
  }

  /**
   * Ends the order because its time is over; its pieces are the caller's to release, once.
   *
   * @throws IllegalStateException when it does not wait for a payment
   */
  void expire() {
    requireNoRefusal(refusalUnlessWaiting());
    balance.giveUp();
    end(OrderStatus.EXPIRED);
  }

  private void end(OrderStatus end) {
    status = end;
    deadlines.cancelOverdueNotice();
  }

  private static void requireNoRefusal(Optional<Refusal> refusal) {
    if (refusal.isPresent()) {
      throw new IllegalStateException(refusal.get().toString());
    }
  }

  /** The sequence of the order's next event; the caller holds the lock. */
  int nextSequence() {
    lastSequence++;
    return lastSequence;
  }

  boolean belongsTo(String someTenant) {
    return tenant.equals(someTenant);
  }

  public String id() {
    return id;
  }

  String tenant() {
    return tenant;
  }

  OrderStatus status() {
    return status;
  }

  /** What has become of its money. */
  Balance balance() {
    return balance;
  }

  String currency() {
    return balance.currency();
  }

  long totalMinor() {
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

  /** The shop's own number of it; null for none. */
  String reference() {
    return reference;
  }

  void eraseMetadata() {
    metadata = metadata == null ? null : ERASED;
  }

  JsonObject metadata() {
    return metadata == null ? JsonValue.EMPTY_JSON_OBJECT : stored(metadata).asJsonObject();
  }

  List<Adjustment> adjustments() {
    return adjustments == null ? List.of() : Adjustment.of(stored(adjustments).asJsonArray());
  }

  private static JsonStructure stored(String json) {
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      return reader.read();
    }
  }

  /** The lines in the order in which they were placed, however they were fetched. */
  List<OrderLine> lines() {
    List<OrderLine> sorted = new ArrayList<>(lines);
    sorted.sort(Comparator.comparingInt(OrderLine::lineNumber));
    return List.copyOf(sorted);
  }
}
