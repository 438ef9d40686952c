package org.justonce.console.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.approval.MoneyRequest.Kind;
import org.justonce.admin.approval.PlanPreview;
import org.justonce.console.page.Amounts;
import org.justonce.order.plan.OrderEffect;

/** Puts a plan into words, for confirmation dialogs and approval requests. */
@Named("plans")
@ApplicationScoped
public class PlanWording {

  private static final String WRITTEN_OFF = "Written off";

  /** An amount in minor units, with what it means for an order. */
  public record Figure(String label, long amountMinor) {

    /** Whether the business gives up this money, which the page highlights. */
    public boolean isLoss() {
      return label.equals(WRITTEN_OFF);
    }
  }

  /** Says what happens to the plan's amount. */
  public String describe(PlanPreview plan) {
    return switch (plan.request().kind()) {
      case REFUND, REFUND_OF_UNAPPLIED_PAYMENT ->
          plan.amountMinor() == 0 ? "Refunds no money." : "Refunds this amount to the customer.";
      case MANUAL_PAYMENT, RECORD_PAYMENT ->
          "Records this payment%s. If the provider reports it under another name or reference, it counts twice."
              .formatted(withValueDate(plan));
      case APPLY_PAYMENT -> "Applies the payment to the order.";
      case SPLIT_PAYMENT -> "Splits the payment among these orders.";
      case MARK_PAYMENT_REFUNDED ->
          "Records that %s was refunded%s. It sends no money."
              .formatted(
                  plan.request().hasDetails() ? "this amount" : "the payment", withValueDate(plan));
      case DISMISS_PAYMENT -> "Records that no money has arrived with this payment.";
      case MARK_REFUND_DONE ->
          "Records that the customer has this refund%s. It sends no money."
              .formatted(withValueDate(plan));
      case MARK_REFUND_FAILED ->
          plan.request().takesBack()
              ? "Takes the record of this refund back, so the payment can be refunded again."
              : "Records that the refund has failed, so it can be made again.";
      case CANCEL_ORDER -> "Cancels the order, and releases any hold for it.";
      case CAPTURE -> "Captures this much of the hold. An order is captured only once.";
      case MOVE_PAYMENT ->
          plan.orders().isEmpty()
              ? "Makes the payment unapplied again."
              : "Moves the payment. It sends no money, and a paid order stays paid.";
      case MERGE_PAYMENTS -> "Counts the two payments as one, with the provider's amount.";
      case WRITE_OFF ->
          !plan.request().hasDetails()
              ? "Gives up this debt. The order then counts as paid, which is final."
              : "Gives up this debt. The order is cancelled, and its units stay sold.";
      case ASSIGN_REVERSAL -> "Divides the refund or dispute anew. It sends no money.";
    };
  }

  private static String withValueDate(PlanPreview plan) {
    String day = plan.request().input().valueDate();
    return day == null ? "" : " with the value date " + day;
  }

  /** Says whether confirming the plan carries it out. */
  public String describeNextStep(PlanPreview plan) {
    if (plan.needsApproval()) {
      return "This needs a second person, so it only requests their approval.";
    }
    return switch (plan.request().kind()) {
      case MOVE_PAYMENT, ASSIGN_REVERSAL, MARK_PAYMENT_REFUNDED, MARK_REFUND_DONE, RECORD_PAYMENT ->
          "This is carried out at once.";
      case MANUAL_PAYMENT, APPLY_PAYMENT, SPLIT_PAYMENT ->
          "This is carried out at once. An order that becomes paid stays paid.";
      default -> "This is carried out at once, and cannot be undone.";
    };
  }

  /** Lists the units that a refund returns to stock; empty for none. */
  public String returnedUnits(PlanPreview plan) {
    return plan.request().input().returnLines().stream()
        .map(line -> line.quantity() + " × " + line.sku())
        .collect(Collectors.joining(", "));
  }

  /** Returns an order's state before the plan, its changes, and what stays due. */
  public List<Figure> figures(PlanPreview plan, PlanPreview.Line line) {
    OrderEffect effect = line.effect();
    Stream<Figure> before =
        Stream.of(
            new Figure("Due before", effect.outstandingMinor()),
            new Figure("Refunded or disputed before", effect.reversedMinor()));
    Stream<Figure> due =
        Stream.ofNullable(line.dueMinor())
            .filter(minor -> minor > 0 || !plan.request().kind().isAboutReversal())
            .map(minor -> new Figure("Stays due", minor));
    return Stream.of(before.filter(figure -> figure.amountMinor() > 0), changes(plan, line), due)
        .flatMap(figures -> figures)
        .toList();
  }

  /** Returns an order's changes in one line, such as "Gets €1.00, Written off €8.00". */
  public String summarize(PlanPreview plan, PlanPreview.Line line) {
    return changes(plan, line)
        .map(figure -> figure.label() + " " + Amounts.format(figure.amountMinor(), plan.currency()))
        .collect(Collectors.joining(", "));
  }

  private static Stream<Figure> changes(PlanPreview plan, PlanPreview.Line line) {
    long amountMinor = line.effect().amountMinor();
    long writeOffMinor = line.effect().writeOffMinor();
    return Stream.of(
            new Figure(labelOf(plan.request().kind(), amountMinor > 0), Math.abs(amountMinor)),
            new Figure("Of that, refunded or disputed", line.effect().returnedMinor()),
            new Figure("Overpaid by", line.overpaymentMinor()),
            new Figure(WRITTEN_OFF, writeOffMinor),
            new Figure("Write-off taken back", -writeOffMinor))
        .filter(figure -> figure.amountMinor() > 0);
  }

  private static String labelOf(Kind kind, boolean isGain) {
    return switch (kind) {
      case REFUND, MARK_PAYMENT_REFUNDED, MARK_REFUND_DONE ->
          isGain ? "No longer counted twice" : "Refund";
      case MARK_REFUND_FAILED -> isGain ? "No longer refunded" : "Failed refund";
      case ASSIGN_REVERSAL -> isGain ? "No longer refunded or disputed" : "Refunded or disputed";
      default -> isGain ? "Gets" : "Loses";
    };
  }
}
