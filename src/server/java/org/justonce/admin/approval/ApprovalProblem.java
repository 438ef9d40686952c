package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** Why a request for approval cannot be made or decided. */
public enum ApprovalProblem implements ProblemType {
  APPROVAL_NOT_FOUND(
      "approval-not-found",
      404,
      "Approval request not found",
      "No approval request has this id.",
      "Check the id in the list of approvals."),
  APPROVAL_STATE_CONFLICT(
      "approval-state-conflict",
      409,
      "The request cannot be decided this way",
      "It was decided otherwise before, or the balance of its order or payment has changed.",
      "Read the request. If the money is still to be moved, request that again."),
  SECOND_PERSON_REQUIRED(
      "second-person-required",
      403,
      "A second person is required",
      "Nobody approves their own request. A key counts as the person who has made it, and the bootstrap key as nobody.",
      "Ask a colleague with the role finance.");

  @SuppressWarnings("ImmutableEnumChecker") // Description is immutable.
  private final Description description;

  ApprovalProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  /** Registers these problem types for their documentation pages. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<ApprovalProblem> types() {
      return List.of(ApprovalProblem.values());
    }
  }
}
