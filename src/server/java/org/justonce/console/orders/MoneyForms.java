package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.component.UICommand;
import jakarta.faces.component.UIComponent;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.justonce.admin.approval.Confirmation;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.PlanPreview;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.admin.approval.Unconfirmed;
import org.justonce.business.Refusal;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.correction.ResolutionResult;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Submits the forms that move money, in two steps. The first submission is only planned, and the
 * page returns with the plan in a dialog. The dialog submits the same fields again, together with
 * the plan's fingerprint. Methods return the outcome of a Faces action.
 */
@Named("moneyForms")
@RequestScoped
public class MoneyForms {

  private static final String FINGERPRINT_FIELD = "confirmedPlan";

  @Inject private DualControl moneyCommands;

  private PlanPreview preview;
  private String buttonLabel;

  /**
   * Submits a command, and shows its plan, its rejection or its approval request.
   *
   * @param labels maps the command's field names to the form's labels
   * @param showResult is not called for a {@link Refusal.Result}; a rejection that it throws is
   *     shown
   */
  <T> String submit(
      Map<String, String> labels,
      Function<DualControl, ResultOrApproval<T>> command,
      Function<T, String> showResult) {
    try {
      return submitOrThrow(command, showResult);
    } catch (ProblemException e) {
      return showRejection(e, labels);
    }
  }

  /** As {@link #submit}, but leaves a rejection to the caller, as a {@link ProblemException}. */
  <T> String submitOrThrow(
      Function<DualControl, ResultOrApproval<T>> command, Function<T, String> showResult) {
    return show(command.apply(moneyCommands.requiring(confirmation())), showResult);
  }

  /** Returns the plan that this request confirms, which is none for a form's first submission. */
  static Confirmation confirmation() {
    return Confirmation.of(FormFields.submitted(FINGERPRINT_FIELD));
  }

  /** Shows the outcome of a command, and throws its rejection as a {@link ProblemException}. */
  <T> String show(ResultOrApproval<T> outcome, Function<T, String> showResult) {
    if (outcome.unconfirmed().isPresent()) {
      return switch (outcome.unconfirmed().get()) {
        case PlanPreview plan -> showPlan(plan);
        case Unconfirmed.Rejected rejected -> throw rejection(rejected);
      };
    }
    if (outcome.result().orElse(null) instanceof Refusal.Result rejected) {
      throw rejection(rejected);
    }
    return outcome.map(showResult, ApprovalPage::redirectTo);
  }

  private String showPlan(PlanPreview plan) {
    UIComponent button = UIComponent.getCurrentComponent(FacesContext.getCurrentInstance());
    buttonLabel =
        plan.needsApproval() ? "Request approval" : (String) ((UICommand) button).getValue();
    preview = plan;
    return null;
  }

  static ProblemException rejection(Refusal.Result rejected) {
    return new ProblemException(rejected.refusal().problem(), rejected.refusal().detail());
  }

  /** Returns the resolved payment, or throws the rejection for {@link #submit} to show. */
  static ResolutionResult.Resolved resolved(ResolutionResult result) {
    return switch (result) {
      case ResolutionResult.Resolved resolved -> resolved;
      case ResolutionResult.Refused refused -> throw rejection(refused);
      case ResolutionResult.Invalid invalid ->
          throw new ProblemException(Problem.validation(invalid.errors()));
    };
  }

  static String showRejection(ProblemException rejection, Map<String, String> labels) {
    Problem problem = rejection.problem();
    return problem.errors().isEmpty()
        ? ConsolePage.showErrorHere(ConsolePage.rejectionMessage(problem.detail()))
        : ConsolePage.showErrorHere(rejection, labels);
  }

  /** Returns the plan that awaits confirmation, or null. */
  public PlanPreview getPreview() {
    return preview;
  }

  public String getButtonLabel() {
    return buttonLabel;
  }

  /** Whether the operator has just confirmed a plan that is no longer the current one. */
  public boolean isPlanChanged() {
    return !confirmation().fingerprint().isEmpty();
  }

  /** Returns the submitted fields, which the dialog sends again. */
  public List<Field> getFields() {
    return ConsolePage.request().getParameterMap().entrySet().stream()
        .filter(field -> !field.getKey().equals(FINGERPRINT_FIELD))
        .map(field -> new Field(field.getKey(), field.getValue()[0]))
        .toList();
  }

  /** A field of the submitted form. */
  public record Field(String name, String value) {}
}
