package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.admin.AuditedOrders;
import org.justonce.admin.AuditedResolutions;
import org.justonce.order.PaymentResult;
import org.justonce.order.RefundResult;
import org.justonce.order.ResolutionResult;
import org.justonce.order.value.Decision;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/**
 * The current operator's decisions on requests. Of rivals the first decides, and the others get the
 * request as that one has left it.
 */
@ApplicationScoped
@Transactional
public class Approvals {
  @Inject private ApprovalStore store;
  @Inject private AuditedOrders orders;
  @Inject private AuditedResolutions resolutions;
  @Inject private AuditTrail audit;

  /** For the container. */
  public Approvals() {}

  @Inject
  Approvals(
      ApprovalStore store, AuditedOrders orders, AuditedResolutions resolutions, AuditTrail audit) {
    this.store = store;
    this.orders = orders;
    this.resolutions = resolutions;
    this.audit = audit;
  }

  /**
   * Carries the request out, in this transaction.
   *
   * @throws ProblemException 403 {@code second-person-required}, 404
   */
  public Approval approve(String id) {
    ApiClient caller = CurrentCaller.get();
    Approval approval = lock(id);
    if (approval.isOwnTo(caller)) {
      throw new ProblemException(
          ApprovalProblem.SECOND_PERSON_REQUIRED,
          caller.isBootstrap()
              ? "The bootstrap key approves nothing. Use a key of your own."
              : "This request is your own, or your key and the requester's have one maker.");
    }
    if (approval.status() != Approval.Status.WAITING) {
      return approval;
    }
    Optional<String> failure = failureOf(carryOut(approval));
    audit.note(
        AuditAction.APPROVAL_GRANTED,
        id,
        "Requested by "
            + approval.requestedBy()
            + failure.map(why -> ". Not carried out: " + why).orElse(""));
    return store.end(
        id,
        failure.isEmpty() ? Approval.Status.APPROVED : Approval.Status.FAILED,
        caller,
        failure.orElse(null));
  }

  /**
   * Rejects it. Below {@code finance}, operators can only withdraw their own.
   *
   * @throws ProblemException 403, 404
   */
  public Approval reject(String id, String reason) {
    ApiClient caller = CurrentCaller.get();
    Approval approval = lock(id);
    if (!caller.isAtLeast(Roles.FINANCE) && !approval.isOwnTo(caller)) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN, "You can only withdraw your own requests.");
    }
    if (approval.status() != Approval.Status.WAITING) {
      return approval;
    }
    audit.note(AuditAction.APPROVAL_REJECTED, id, reason);
    return store.end(id, Approval.Status.REJECTED, caller, reason);
  }

  private Approval lock(String id) {
    return store
        .lock(id)
        .orElseThrow(
            () ->
                new ProblemException(
                    ApprovalProblem.APPROVAL_NOT_FOUND, "There is no such request."));
  }

  private Object carryOut(Approval approval) {
    MoneyRequest request = approval.request();
    String operator = approval.requestedBy();
    return switch (request.kind()) {
      case REFUND -> orders.refund(request.subject(), request.refund(approval.id()), operator);
      case MANUAL_PAYMENT -> orders.markPaid(request.manualPayment(operator));
      case REFUND_OF_UNAPPLIED_PAYMENT ->
          resolutions.refundAtProvider(request.subject(), new Decision(operator, request.reason()));
      case APPLY_PAYMENT -> resolutions.resolve(request.subject(), request.resolution(operator));
    };
  }

  private static Optional<String> failureOf(Object result) {
    if (result instanceof RefundResult.Refused refused) {
      return Optional.of(refused.refusal().detail());
    }
    if (result instanceof PaymentResult.Refused refused) {
      return Optional.of(refused.refusal().detail());
    }
    if (result instanceof ResolutionResult.Refused refused) {
      return Optional.of(refused.refusal().detail());
    }
    return result instanceof ResolutionResult.Invalid
        ? Optional.of(
            "Reference, amount and currency must be given exactly if the payment is unreadable.")
        : Optional.empty();
  }
}
