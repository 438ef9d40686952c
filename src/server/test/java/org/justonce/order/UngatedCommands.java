package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.correction.CorrectionService;
import org.justonce.correction.FoundData;
import org.justonce.correction.PaymentResolutionService;
import org.justonce.correction.PaymentShare;
import org.justonce.correction.PaymentSplitService;
import org.justonce.correction.ResolutionResult;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.ResolutionAction;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.booking.RecordedRefunds;
import org.justonce.refund.request.UnappliedRefundService;
import org.justonce.sql.Identifiers;

/** Plans and executes operators' commands in one transaction, without the approval gate. */
@ApplicationScoped
@Transactional
public class UngatedCommands {
  private PaymentResolutionService resolutions;
  private PaymentSplitService splits;
  private UnappliedRefundService unappliedPayments;
  private RecordedRefunds recordedRefunds;
  private CorrectionService corrections;

  /** For the container. */
  public UngatedCommands() {}

  @Inject
  public UngatedCommands(
      PaymentResolutionService resolutions,
      PaymentSplitService splits,
      UnappliedRefundService unappliedPayments,
      RecordedRefunds recordedRefunds,
      CorrectionService corrections) {
    this.resolutions = resolutions;
    this.splits = splits;
    this.unappliedPayments = unappliedPayments;
    this.recordedRefunds = recordedRefunds;
    this.corrections = corrections;
  }

  public static AmountRule ruleOf(boolean acceptsDifference) {
    return acceptsDifference ? AmountRule.ACCEPT_DIFFERENCE : AmountRule.MUST_FIT;
  }

  public static RefundRecord recordOf(boolean isRefunded, String refundRef) {
    return new RefundRecord(
        isRefunded ? RefundRecord.Outcome.DONE : RefundRecord.Outcome.FAILED, refundRef);
  }

  public ResolutionResult apply(
      String paymentId,
      String orderId,
      FoundData found,
      boolean acceptsDifference,
      Decision decision) {
    return resolutions
        .planApplying(paymentId, orderId, found, ruleOf(acceptsDifference), decision)
        .execute();
  }

  public ResolutionResult markRefunded(String paymentId, Decision decision) {
    return resolutions.planClosing(paymentId, ResolutionAction.REFUND, decision).execute();
  }

  public ResolutionResult dismiss(String paymentId, Decision decision) {
    return resolutions.planClosing(paymentId, ResolutionAction.DISMISS, decision).execute();
  }

  public ResolutionResult split(String paymentId, List<PaymentShare> shares, Decision decision) {
    return splits.plan(paymentId, shares, decision).execute();
  }

  public RefundResult refundUnapplied(String paymentId, Decision decision) {
    return unappliedPayments.plan(paymentId, decision, newKey()).execute();
  }

  public static RefundKey newKey() {
    return new RefundKey("test", Identifiers.next());
  }

  public RefundResult resolveRefund(
      String refundId, boolean isRefunded, String refundRef, Decision decision) {
    return recordedRefunds
        .planResult(refundId, recordOf(isRefunded, refundRef), decision)
        .execute();
  }

  public CorrectionResult correct(Correction correction, Decision decision) {
    return corrections.plan(correction, decision).execute();
  }
}
