package org.justonce.admin.approval;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.correction.Correction;
import org.justonce.correction.FoundData;
import org.justonce.correction.PaymentShare;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.command.ReturnLines;
import org.justonce.order.plan.OrderEffect;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundRecord;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditedMoney.Outcome;
import org.justonce.sql.Identifiers;
import org.justonce.text.NullableText;

/**
 * An operator's command in the form in which it is stored until it is approved.
 *
 * @param targetId the id of the order, payment or refund that the command acts on
 * @param details the command's other fields, named as in the API
 * @param key of a refund; null for other commands, and if the request has none
 */
public record MoneyRequest(
    Kind kind, String targetId, JsonObject details, String reason, RefundKey key) {
  static final String TENANT_FIELD = "tenant";
  private static final String KEY_FIELD = "idempotencyKey";

  public enum Kind {
    REFUND(AuditAction.ORDER_REFUNDED),
    MANUAL_PAYMENT(AuditAction.ORDER_MARKED_PAID),
    REFUND_OF_UNAPPLIED_PAYMENT(AuditAction.PAYMENT_REFUNDED),
    APPLY_PAYMENT(AuditAction.PAYMENT_APPLIED),
    MARK_PAYMENT_REFUNDED(AuditAction.PAYMENT_REFUNDED),
    DISMISS_PAYMENT(AuditAction.PAYMENT_DISMISSED),
    MARK_REFUND_DONE(AuditAction.REFUND_RESOLVED),
    MARK_REFUND_FAILED(AuditAction.REFUND_RESOLVED),
    SPLIT_PAYMENT(AuditAction.PAYMENT_SPLIT),
    CANCEL_ORDER(AuditAction.ORDER_CANCELLED),
    CAPTURE(AuditAction.PAYMENT_CAPTURED),
    MOVE_PAYMENT(AuditAction.PAYMENT_MOVED),
    MERGE_PAYMENTS(AuditAction.PAYMENTS_MERGED),
    WRITE_OFF(AuditAction.ORDER_WRITTEN_OFF),
    ASSIGN_REVERSAL(AuditAction.REVERSAL_ASSIGNED),
    RECORD_PAYMENT(AuditAction.PAYMENT_RECORDED);

    private final AuditAction auditAction;

    Kind(AuditAction auditAction) {
      this.auditAction = auditAction;
    }

    AuditAction auditAction() {
      return auditAction;
    }

    /** Whether the command marks a refund as done or failed, so that its target is a refund id. */
    public boolean endsRefund() {
      return auditAction == AuditAction.REFUND_RESOLVED;
    }

    /** Whether the command changes what is refunded or disputed, and not what an order is paid. */
    public boolean isAboutReversal() {
      return this == REFUND
          || this == MARK_PAYMENT_REFUNDED
          || this == ASSIGN_REVERSAL
          || endsRefund();
    }

    /** Whether to show the order. A plan also names orders only because their limit applies. */
    boolean showsOrder(OrderEffect effect) {
      return this == REFUND
          || this == CANCEL_ORDER
          || effect.amountMinor() != 0
          || effect.writeOffMinor() != 0;
    }
  }

  public MoneyRequest {
    targetId = Identifiers.inSmallLetters(targetId);
  }

  MoneyRequest(Kind kind, String targetId, JsonObject details, String reason) {
    this(kind, targetId, details, reason, null);
  }

  static MoneyRequest of(String orderId, RefundOrder command) {
    boolean hasOnlyKey = command.reference() == null && command.key() != null;
    return new MoneyRequest(
        Kind.REFUND,
        orderId,
        JSON.createObjectBuilder()
            .add("amountMinor", command.amountMinor())
            .add("reference", NullableText.of(command.reference()))
            .add("paymentId", NullableText.of(command.paymentId()))
            .add("returnLines", ReturnLines.json(command.returnLines()))
            .add(KEY_FIELD, NullableText.of(hasOnlyKey ? command.key().value() : null))
            .build(),
        command.reason(),
        command.key());
  }

  static MoneyRequest of(MarkOrderPaid command) {
    PaymentFact payment = command.fact();
    JsonObjectBuilder details =
        paymentJson(payment.providerRef(), payment.amountMinor(), payment.currency())
            .add("provider", payment.provider());
    if (command.rule() != AmountRule.MUST_FIT) {
      details.addAll(command.rule().json());
    }
    if (command.valueDate() != null) {
      details.add("valueDate", command.valueDate().toString());
    }
    return new MoneyRequest(
        Kind.MANUAL_PAYMENT, payment.orderId(), details.build(), command.decision().note());
  }

  /** Describes a payment without an order. The tenant is the operator's, and may be null. */
  static MoneyRequest of(String paymentId, MarkOrderPaid command, String tenant) {
    MoneyRequest payment = of(command);
    JsonObjectBuilder details =
        JSON.createObjectBuilder(payment.details).add(TENANT_FIELD, NullableText.of(tenant));
    return new MoneyRequest(Kind.RECORD_PAYMENT, paymentId, details.build(), payment.reason);
  }

  static MoneyRequest of(String orderId, CapturePayment command, Decision decision) {
    JsonObjectBuilder details = JSON.createObjectBuilder();
    if (command.amountMinor() != null) {
      details.add("amountMinor", command.amountMinor());
    }
    return new MoneyRequest(Kind.CAPTURE, orderId, details.build(), decision.note());
  }

  static MoneyRequest of(String paymentId, ResolvePayment command) {
    if (command.action() == ResolutionAction.SPLIT) {
      JsonArrayBuilder amountsPerOrder =
          JSON.createArrayBuilder(command.shares().stream().map(PaymentShare::json).toList());
      return new MoneyRequest(
          Kind.SPLIT_PAYMENT,
          paymentId,
          JSON.createObjectBuilder().add("shares", amountsPerOrder).build(),
          command.decision().note());
    }
    if (command.action() != ResolutionAction.APPLY) {
      return new MoneyRequest(
          command.action() == ResolutionAction.REFUND
              ? Kind.MARK_PAYMENT_REFUNDED
              : Kind.DISMISS_PAYMENT,
          paymentId,
          command.refund() == null ? JsonValue.EMPTY_JSON_OBJECT : command.refund().json(),
          command.decision().note());
    }
    FoundData entered = command.found();
    JsonObjectBuilder details =
        entered == null
            ? JSON.createObjectBuilder()
            : paymentJson(entered.providerRef(), entered.amountMinor(), entered.currency());
    return new MoneyRequest(
        Kind.APPLY_PAYMENT,
        paymentId,
        details.add("orderId", command.orderId()).addAll(command.rule().json()).build(),
        command.decision().note());
  }

  static MoneyRequest of(Correction correction, Decision decision) {
    Kind kind =
        switch (correction) {
          case Correction.Move _ -> Kind.MOVE_PAYMENT;
          case Correction.Merge _ -> Kind.MERGE_PAYMENTS;
          case Correction.WriteOff _ -> Kind.WRITE_OFF;
          case Correction.Assign _ -> Kind.ASSIGN_REVERSAL;
        };
    return new MoneyRequest(kind, correction.targetId(), correction.json(), decision.note());
  }

  static MoneyRequest of(String refundId, RefundRecord record, Decision decision) {
    boolean isDone = record.outcome() == RefundRecord.Outcome.DONE;
    return new MoneyRequest(
        isDone ? Kind.MARK_REFUND_DONE : Kind.MARK_REFUND_FAILED,
        refundId,
        record.json(),
        decision.note());
  }

  public boolean hasDetails() {
    return !details.isEmpty();
  }

  /** Whether the request takes an operator's record of a refund back. */
  public boolean takesBack() {
    return details.containsKey(RefundRecord.OUTCOME);
  }

  RefundRecord toRefundRecord() {
    RefundRecord.Outcome failure =
        takesBack() ? RefundRecord.Outcome.TAKEN_BACK : RefundRecord.Outcome.FAILED;
    return RefundRecord.read(
        new RequestDocument(details),
        kind == Kind.MARK_REFUND_DONE ? RefundRecord.Outcome.DONE : failure);
  }

  /** The fields that the operator entered; null or empty where the kind of request has none. */
  public record Input(
      Long amountMinor,
      String provider,
      String providerRef,
      String refundRef,
      String paymentId,
      String valueDate,
      boolean acceptDifference,
      List<PlaceOrder.Line> returnLines,
      List<PaymentShare> shares) {}

  public Input input() {
    return new Input(
        details.get("amountMinor") instanceof JsonNumber amount ? amount.longValueExact() : null,
        details.getString("provider", null),
        details.getString("providerRef", null),
        details.getString("refundRef", null),
        details.getString("paymentId", null),
        details.getString("valueDate", null),
        details.getBoolean("acceptDifference", false),
        details.get("returnLines") instanceof JsonArray lines ? ReturnLines.read(lines) : List.of(),
        kind == Kind.SPLIT_PAYMENT
            ? PaymentShare.readAll(new RequestDocument(details))
            : List.of());
  }

  /** Returns the outcome to audit when the command is executed. */
  Outcome auditOutcome() {
    return switch (kind) {
      case REFUND, REFUND_OF_UNAPPLIED_PAYMENT, CAPTURE -> Outcome.REQUESTED;
      case MARK_REFUND_DONE -> Outcome.REFUND_MADE;
      case MARK_REFUND_FAILED -> Outcome.REFUND_NOT_MADE;
      default -> Outcome.DONE;
    };
  }

  private static JsonObjectBuilder paymentJson(
      String providerRef, long amountMinor, String currency) {
    return JSON.createObjectBuilder()
        .add("providerRef", providerRef)
        .add("amountMinor", amountMinor)
        .add("currency", currency);
  }

  /** Whether the other request has the same kind and details, whatever its reason. */
  boolean hasCommandOf(MoneyRequest other) {
    return kind == other.kind && details.toString().equals(other.details.toString());
  }

  /** Whether only the key tells this refund from another of the same amount. */
  boolean isIdentifiedByKey() {
    return kind == Kind.REFUND && key != null && details.isNull("reference");
  }

  /**
   * The key of the approved refund. Releases up to 1.3.0 stored no scope, and accepted requests
   * without a key. The approval's id stands in for both, so that approving again after a database
   * restore does not refund twice.
   */
  RefundKey keyOr(String approvalId) {
    return key != null ? key : new RefundKey(approvalId, details.getString(KEY_FIELD, approvalId));
  }

  RefundOrder toRefund(String approvalId) {
    return RefundOrder.read(
            new RequestDocument(
                JSON.createObjectBuilder(details).remove(KEY_FIELD).add("reason", reason).build()))
        .withKey(keyOr(approvalId));
  }

  MarkOrderPaid toManualPayment(String operator) {
    return MarkOrderPaid.read(
        new RequestDocument(
            JSON.createObjectBuilder(details).remove(TENANT_FIELD).add("reason", reason).build()),
        kind == Kind.RECORD_PAYMENT ? null : targetId,
        operator);
  }

  ResolvePayment toResolution(ResolutionAction action, String operator) {
    return ResolvePayment.read(
        new RequestDocument(
            JSON.createObjectBuilder(details)
                .add("action", action.wireName())
                .add("note", reason)
                .build()),
        operator);
  }
}
