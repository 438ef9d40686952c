package org.justonce.library.interception;

import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.transaction.Transactional.TxType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.justonce.container.SetupException;
import org.justonce.library.AnnotatedOperations;

/**
 * Stops the start if an idempotent operation does not join its caller's transaction. With a key the
 * operation runs in the key's transaction, so it would save changes that it drops without a key, or
 * commit them apart from the stored response.
 */
public final class TransactionCheck {

  /** The checked CDI beans. They are shared, because a web module starts without access to CDI. */
  private static final Set<Class<?>> BEANS = ConcurrentHashMap.newKeySet();

  private final Set<String> faults = new ConcurrentSkipListSet<>();

  /**
   * Checks a CDI bean by the annotations that CDI sees, which other extensions may have changed.
   */
  public void checkBean(AnnotatedType<?> bean, boolean isSessionBean) {
    for (Method operation : trackedOperationsOf(bean.getJavaClass())) {
      BEANS.add(bean.getJavaClass());
      Collection<Annotation> annotations =
          bean.getMethods().stream()
              .filter(method -> method.getJavaMember().equals(operation))
              .findAny()
              .<Collection<Annotation>>map(AnnotatedMethod::getAnnotations)
              .orElse(List.of(operation.getAnnotations()));
      check(
          bean.getJavaClass(),
          operation,
          TransactionBoundaries.typeOf(
              operation, annotations, bean.getAnnotations(), isSessionBean),
          isSessionBean);
    }
  }

  /** Checks a class of a web module, unless it or a subclass was checked as a CDI bean. */
  public void checkUnlessBean(Class<?> type, boolean isSessionBean) {
    if (BEANS.stream().anyMatch(type::isAssignableFrom)) {
      return;
    }
    for (Method operation : trackedOperationsOf(type)) {
      if (isSessionBean) {
        check(
            type,
            operation,
            TransactionBoundaries.typeOf(
                operation,
                List.of(operation.getAnnotations()),
                List.of(type.getAnnotations()),
                true),
            true);
      } else {
        addFault(
            type,
            operation,
            "Its class is no CDI bean. Give the class a scope, such as @RequestScoped, and the method @Transactional.");
      }
    }
  }

  private static List<Method> trackedOperationsOf(Class<?> type) {
    return AnnotatedOperations.isTracked(type) ? AnnotatedOperations.operationsOf(type) : List.of();
  }

  private void check(
      Class<?> bean, Method operation, Optional<TxType> declared, boolean isSessionBean) {
    if (declared.isEmpty()) {
      addFault(
          bean,
          operation,
          isSessionBean
              ? "Let the container manage the transactions of this EJB."
              : "Add @Transactional to the method or its class. Neither may be final.");
    } else if (declared.get() != TxType.REQUIRED && declared.get() != TxType.MANDATORY) {
      addFault(
          bean, operation, "Change its transaction type from " + declared.get() + " to REQUIRED.");
    }
  }

  private void addFault(Class<?> type, Method operation, String step) {
    faults.add("- %s.%s: %s".formatted(type.getName(), operation.getName(), step));
  }

  /** The exception that names each operation that has failed the check, and its step. */
  public Optional<SetupException> failure() {
    return faults.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SetupException(
                """
                Justonce cannot start. These @Idempotent operations have no transaction to share with their key:
                %s
                In a transaction, every change to a managed entity is saved. Where an operation changes one only for its response, change a copy."""
                    .formatted(String.join("\n", faults))));
  }
}
