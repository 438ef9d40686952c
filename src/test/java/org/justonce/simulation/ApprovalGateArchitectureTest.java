package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.ProductSources;
import org.justonce.payment.Decision;
import org.justonce.refund.request.UnappliedRefundService;

/** Checks that operators move money only through ApprovalGate, which enforces four-eyes review. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApprovalGateArchitectureTest {

  private static final String ACTION_TYPE = "MoneyAction";

  private final JavaClasses productClasses = ProductSources.classes();
  private final Set<String> moneyMethods =
      MoneyMethods.findIn(productClasses, MoneyMethods.PACKAGES.toArray(String[]::new));

  private List<JavaAccess<?>> operatorCodeAccesses(JavaClasses classes) {
    return classes.stream()
        .filter(
            type ->
                type.getName()
                    .matches(
                        "org\\.justonce\\.(admin|console|inquiry|simulation|provider\\.reconcile\\.Operator).*"))
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .toList();
  }

  private List<String> callsBypassingTheGate(JavaClasses classes) {
    return operatorCodeAccesses(classes).stream()
        .filter(
            call ->
                moneyMethods.contains(call.getTargetOwner().getSimpleName() + "." + call.getName()))
        .filter(call -> !call.getOrigin().getRawReturnType().getSimpleName().equals(ACTION_TYPE))
        .map(JavaAccess::getDescription)
        .toList();
  }

  @Test
  void operatorCodeMovesMoneyOnlyInsideAMoneyAction() {
    assertThat(callsBypassingTheGate(productClasses))
        .as("make it a MoneyAction, or declare the method harmless in MoneyMethods")
        .isEmpty();
  }

  @Test
  void onlyTheApprovalGateRunsAMoneyAction() {
    assertThat(operatorCodeAccesses(productClasses))
        .filteredOn(
            call ->
                call.getTarget()
                    .getFullName()
                    .matches(".*\\.(MoneyAction\\.planner|Plan\\.execut\\w+)\\(\\)"))
        .extracting(call -> call.getOriginOwner().getSimpleName())
        .containsOnly("ApprovalGate");
    assertThat(operatorCodeAccesses(productClasses))
        .filteredOn(call -> call.getTarget().getFullName().endsWith(".Plan.execute()"))
        .hasSize(1);
  }

  @Test
  void operatorCodeUsesNoMoneyEntityAndNoStoreOfReceipts() {
    assertThat(operatorCodeAccesses(productClasses))
        .filteredOn(
            call ->
                call.getTargetOwner()
                    .getName()
                    .matches(".*\\.(Order|Payment|PaymentReversal|LockedReceipt|ReceiptStore)"))
        .isEmpty();
  }

  @Test
  void aCallThatBypassesTheGateIsDetected() {
    assertThat(callsBypassingTheGate(new ClassFileImporter().importClasses(GateBypass.class)))
        .hasSize(1);
  }

  record GateBypass(UnappliedRefundService payments) {
    void refund(String paymentId, Decision decision) {
      payments.plan(paymentId, decision, null);
    }
  }
}
