package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.correction.FoundData;
import org.justonce.correction.PaymentShare;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.ResolutionAction;
import org.justonce.platform.ProblemException;
import org.justonce.refund.RefundRecord;
import org.justonce.text.StoredText;

/**
 * The command to resolve an unapplied payment.
 *
 * @param orderId to which it is applied; null for other actions
 * @param found what an operator has found out about a payment without readable data; null when the
 *     request says nothing of it
 * @param rule what happens if the amount is not what is due
 * @param shares into which it is split; empty for other actions
 * @param refund the details of a refund that was made elsewhere, also of an applied payment; null
 *     if the payment is only marked as refunded, and for other actions
 */
public record ResolvePayment(
    ResolutionAction action,
    String orderId,
    FoundData found,
    AmountRule rule,
    List<PaymentShare> shares,
    RefundRecord refund,
    Decision decision) {

  private static final String ACTIONS =
      Arrays.stream(ResolutionAction.values())
          .map(ResolutionAction::wireName)
          .collect(Collectors.joining(", "));

  /** What every action needs. */
  private record Head(
      @NotNull @Size(min = 1, max = 16) String action,
      @NotNull @Size(min = 1, max = 1024) @StoredText String note) {}

  /** What an application needs beside it. */
  private record Target(@NotNull @Size(min = 1, max = 255) @StoredText String orderId) {}

  /** A command without the details of a refund. */
  public ResolvePayment(
      ResolutionAction action,
      String orderId,
      FoundData found,
      AmountRule rule,
      List<PaymentShare> shares,
      Decision decision) {
    this(action, orderId, found, rule, shares, null, decision);
  }

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static ResolvePayment read(RequestDocument document, String operator) {
    Head head = new Head(document.text("action"), document.text("note"));
    document.check(head);
    Optional<ResolutionAction> action = ResolutionAction.ofWireName(head.action());
    if (action.isEmpty() && document.errors().stream().noneMatch(e -> e.field().equals("action"))) {
      document.note("action", "form", "must be one of " + ACTIONS);
    }
    if (action.isEmpty()) {
      document.throwIfInvalid();
    }
    String orderId = null;
    FoundData found = null;
    AmountRule rule = AmountRule.MUST_FIT;
    if (action.equals(Optional.of(ResolutionAction.APPLY))) {
      Target target = new Target(document.text("orderId"));
      document.check(target);
      orderId = target.orderId();
      rule = AmountRule.read(document);
      found = FoundData.MEMBERS.stream().anyMatch(document::has) ? FoundData.read(document) : null;
    }
    List<PaymentShare> shares =
        action.equals(Optional.of(ResolutionAction.SPLIT))
            ? PaymentShare.readAll(document)
            : List.of();
    RefundRecord refund =
        action.equals(Optional.of(ResolutionAction.REFUND))
            ? RefundRecord.readOfPayment(document)
            : null;
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new ResolvePayment(
        action.orElseThrow(),
        orderId,
        found,
        rule,
        shares,
        refund,
        new Decision(operator, head.note()));
  }

  /** The orders that are to get money. */
  public List<String> orderIds() {
    return orderId == null ? shares.stream().map(PaymentShare::orderId).toList() : List.of(orderId);
  }
}
