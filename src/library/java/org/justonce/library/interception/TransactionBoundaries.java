package org.justonce.library.interception;

import jakarta.ejb.ApplicationException;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Stereotype;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a bean's declarations: in which transaction the container runs a method, and which
 * exceptions let it commit.
 */
public final class TransactionBoundaries {

  private TransactionBoundaries() {}

  /**
   * The transaction type that the annotations give to a method of a CDI bean or session bean.
   *
   * @return empty if the container manages no transaction for the method
   */
  public static Optional<TxType> typeOf(
      Method method,
      Collection<Annotation> methodAnnotations,
      Collection<Annotation> beanAnnotations,
      boolean isSessionBean) {
    int modifiers = method.getModifiers();
    if (Modifier.isPrivate(modifiers)
        || Modifier.isStatic(modifiers)
        || Modifier.isFinal(modifiers)
        || method.getDeclaringClass() == Object.class) {
      return Optional.empty();
    }
    if (!isSessionBean) {
      return find(Transactional.class, methodAnnotations, beanAnnotations)
          .map(Transactional::value);
    }
    if (!Modifier.isPublic(modifiers)
        || find(TransactionManagement.class, List.of(), beanAnnotations)
            .filter(found -> found.value() == TransactionManagementType.BEAN)
            .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        find(
                TransactionAttribute.class,
                methodAnnotations,
                List.of(method.getDeclaringClass().getAnnotations()))
            .map(found -> TxType.valueOf(found.value().name()))
            .orElse(TxType.REQUIRED));
  }

  /** The annotation of the method, else that of its class. */
  private static <A extends Annotation> Optional<A> find(
      Class<A> type,
      Collection<Annotation> methodAnnotations,
      Collection<Annotation> classAnnotations) {
    return find(type, methodAnnotations).or(() -> find(type, classAnnotations));
  }

  /** The annotation itself, else one that stereotypes or interceptor bindings declare. */
  private static <A extends Annotation> Optional<A> find(
      Class<A> type, Collection<Annotation> annotations) {
    Deque<Annotation> candidates = new ArrayDeque<>(annotations);
    Set<Class<?>> expanded = new HashSet<>();
    while (!candidates.isEmpty()) {
      Annotation candidate = candidates.remove();
      if (type.isInstance(candidate)) {
        return Optional.of(type.cast(candidate));
      }
      Class<?> declaration = candidate.annotationType();
      if ((declaration.isAnnotationPresent(Stereotype.class)
              || declaration.isAnnotationPresent(InterceptorBinding.class))
          && expanded.add(declaration)) {
        candidates.addAll(List.of(declaration.getAnnotations()));
      }
    }
    return Optional.empty();
  }

  /** Whether the called bean names the exception in {@code dontRollbackOn}. */
  static boolean isInDontRollbackOn(InvocationContext call, Exception thrown) {
    return find(
            Transactional.class,
            List.of(call.getMethod().getAnnotations()),
            List.of(call.getTarget().getClass().getAnnotations()))
        .stream()
        .flatMap(declaration -> Stream.<Class<?>>of(declaration.dontRollbackOn()))
        .anyMatch(type -> type.isInstance(thrown));
  }

  /** Whether the exception is an {@code @ApplicationException(rollback = false)}. */
  static boolean isApplicationExceptionWithoutRollback(Throwable thrown) {
    for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
      ApplicationException declaration = type.getDeclaredAnnotation(ApplicationException.class);
      if (declaration != null) {
        return !declaration.rollback() && (declaration.inherited() || type == thrown.getClass());
      }
    }
    return false;
  }
}
