package org.justonce.library;

import jakarta.ejb.ApplicationException;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.stream.Stream;

/** Reads whether an application has declared that an exception keeps the work before it. */
final class NoRollbackDeclarations {

  private NoRollbackDeclarations() {}

  /** Whether the called bean names the exception in {@code dontRollbackOn}. */
  static boolean isDeclaredByBean(InvocationContext call, Exception thrown) {
    return TransactionBoundaries.find(
            Transactional.class,
            List.of(call.getMethod().getAnnotations()),
            List.of(call.getTarget().getClass().getAnnotations()))
        .stream()
        .flatMap(declaration -> Stream.<Class<?>>of(declaration.dontRollbackOn()))
        .anyMatch(type -> type.isInstance(thrown));
  }

  /** Whether the exception is an {@code @ApplicationException(rollback = false)}. */
  static boolean isDeclaredByClass(Throwable thrown) {
    for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
      ApplicationException declaration = type.getDeclaredAnnotation(ApplicationException.class);
      if (declaration != null) {
        return !declaration.rollback() && (declaration.inherited() || type == thrown.getClass());
      }
    }
    return false;
  }
}
