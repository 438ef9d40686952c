package org.justonce.payment.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.ProductSources;

/**
 * Checks that a stored payment changes only through its locked receipt. The compiler keeps other
 * packages out as long as no such method is public, but cannot restrict the callers in this one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaymentChangesArchitectureTest {

  private final JavaClasses product = ProductSources.classes();

  /** The static methods are left out, because they fill a new object. */
  private final List<JavaMethod> mutators =
      product.get(Payment.class).getMethods().stream()
          .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
          .filter(PaymentChangesArchitectureTest::writesAField)
          .toList();

  private static boolean writesAField(JavaMethod method) {
    return method.getFieldAccesses().stream()
            .anyMatch(access -> access.getAccessType() == AccessType.SET)
        || method.getMethodCallsFromSelf().stream()
            .filter(call -> call.getTargetOwner().equals(method.getOwner()))
            .flatMap(call -> call.getTarget().resolveMember().stream())
            .anyMatch(called -> !called.equals(method) && writesAField(called));
  }

  private static Stream<String> callersOf(JavaMethod method) {
    return method.getAccessesToSelf().stream()
        .map(call -> call.getOriginOwner().getSimpleName() + "." + call.getOrigin().getName());
  }

  @Test
  void noMethodThatChangesAPaymentIsPublic() {
    assertThat(mutators)
        .isNotEmpty()
        .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .isEmpty();
  }

  @Test
  void inItsPackageOnlyTheLockedReceiptChangesAStoredPayment() {
    assertThat(mutators.stream().flatMap(PaymentChangesArchitectureTest::callersOf))
        .filteredOn(caller -> !caller.matches("(Payment|LockedReceipt)\\..*"))
        // insertFurther numbers a row that is not stored yet.
        .containsOnly("PaymentStore.insertFurther", "PaymentStore.markHeld");
  }

  @Test
  void onlyAttachingAHoldChangesAPaymentUnderItsOrdersLockAlone() {
    assertThat(callersOf(product.get(PaymentStore.class).getMethod("markHeld", Payment.class)))
        .containsOnly("AuthorizationLifecycle.attachOrRelease");
  }
}
