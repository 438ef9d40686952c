package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/**
 * Approves or rejects requests as the current operator. The first of several concurrent decisions
 * wins, and the others return the request as already decided.
 */
@ApplicationScoped
@Transactional
public class Approvals {
  private ApprovalStore store;
  private MoneyActions actions;
  private ApprovalGate gate;

  /** For the container. */
  public Approvals() {}

  @Inject
  Approvals(ApprovalStore store, MoneyActions actions, ApprovalGate gate) {
    this.store = store;
    this.actions = actions;
    this.gate = gate;
  }

  /**
   * Approves the request and executes it in the same transaction. It fails instead if the balance
   * of its order or payment has changed.
   *
   * @throws ProblemException 403 {@code second-person-required}, 404
   */
  public Approval approve(String id) {
    return approve(id, Confirmation.NOT_REQUIRED).result().orElseThrow();
  }

  /** As {@link #approve(String)}, but any plan but the confirmed one leaves the request waiting. */
  public ResultOrApproval<Approval> approve(String id, Confirmation confirmation) {
    ApiClient caller = CurrentCaller.get();
    Approval approval = lock(id);
    if (approval.mayHaveBeenRequestedBy(caller)) {
      throw new ProblemException(
          ApprovalProblem.SECOND_PERSON_REQUIRED,
          caller.isBootstrap()
              ? "The bootstrap key approves nothing. Use a key of your own."
              : "This request is your own, or your key and the requester's have one maker.");
    }
    if (approval.status() != Approval.Status.WAITING) {
      return ResultOrApproval.done(approval);
    }
    MoneyAction<?> action = actions.actionOf(approval);
    Optional<Unconfirmed> unconfirmed =
        confirmation.isRequired() ? gate.compare(confirmation, approval, action) : Optional.empty();
    if (unconfirmed.isPresent()) {
      return ResultOrApproval.stoppedAs(unconfirmed.get());
    }
    Optional<String> failure = gate.executeApproved(approval, action);
    return ResultOrApproval.done(
        store.recordDecision(
            id,
            failure.isEmpty() ? Approval.Status.APPROVED : Approval.Status.FAILED,
            caller.name(),
            failure.orElse(null)));
  }

  /**
   * Rejects the request. Roles below {@code finance} can only withdraw their own requests.
   *
   * @throws ProblemException 403, 404
   */
  public Approval reject(String id, String reason) {
    ApiClient caller = CurrentCaller.get();
    Approval approval = lock(id);
    if (!caller.isAtLeast(Roles.FINANCE) && !approval.mayHaveBeenRequestedBy(caller)) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN, "You can only withdraw your own requests.");
    }
    if (approval.status() != Approval.Status.WAITING) {
      return approval;
    }
    gate.auditRejection(approval, reason);
    return store.recordDecision(id, Approval.Status.REJECTED, caller.name(), reason);
  }

  /**
   * Fails a waiting request if its order or payment has changed, so that nobody is asked in vain.
   */
  public void endIfOutdated(String id) {
    Approval approval = lock(id);
    if (approval.status() == Approval.Status.WAITING) {
      gate.auditIfOutdated(approval, actions.actionOf(approval))
          .ifPresent(
              reason -> store.recordDecision(id, Approval.Status.FAILED, Approval.SYSTEM, reason));
    }
  }

  private Approval lock(String id) {
    return store
        .lock(id)
        .orElseThrow(
            () ->
                new ProblemException(
                    ApprovalProblem.APPROVAL_NOT_FOUND, "There is no such request."));
  }
}
