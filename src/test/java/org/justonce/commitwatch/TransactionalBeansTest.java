package org.justonce.commitwatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.ProductSources;

/** Finds product code that could commit half of its work, in spite of {@link CommitInterceptor}. */
@Tag("landing")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionalBeansTest {

  private final List<JavaClass> product = List.copyOf(ProductSources.classes());

  private Stream<JavaMethod> transactionalMethods() {
    return product.stream()
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> !method.getModifiers().contains(JavaModifier.PRIVATE))
        .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
        .filter(
            method ->
                method.isAnnotatedWith(Transactional.class)
                    || method.getOwner().isAnnotatedWith(Transactional.class));
  }

  @Test
  void noTransactionalMethodIsFinalSinceThatHidesItsBeanFromTheInterceptor() {
    assertThat(transactionalMethods())
        .isNotEmpty()
        .noneMatch(method -> method.getModifiers().contains(JavaModifier.FINAL));
  }

  @Test
  void noTransactionalMethodDeclaresACheckedExceptionSinceThatWouldCommit() {
    assertThat(transactionalMethods().filter(method -> !method.getExceptionTypes().isEmpty()))
        .allMatch(
            method ->
                method
                    .tryGetAnnotationOfType(Transactional.class)
                    .filter(declared -> declared.value() == Transactional.TxType.NOT_SUPPORTED)
                    .isPresent());
  }

  @Test
  void onlyClassesThatRollBackInAFinallyBlockBeginTransactionsThemselves() {
    assertThat(product)
        .filteredOn(
            type ->
                type.getMethodCallsFromSelf().stream()
                    .anyMatch(call -> call.getTargetOwner().isEquivalentTo(UserTransaction.class)))
        .extracting(JavaClass::getSimpleName)
        .as("IdempotencyServletFilter has the finally block of KeyedRequest")
        .containsExactlyInAnyOrder("KeyedRequest", "JtaTransactions");
  }
}
