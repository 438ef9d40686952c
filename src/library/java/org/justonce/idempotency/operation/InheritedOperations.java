package org.justonce.idempotency.operation;

import jakarta.ws.rs.Path;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;

/**
 * Finds JAX-RS methods whose {@link Idempotent} annotation a server misses through inheritance, so
 * that a retry would silently run them again. A server looks at the resource's own class, and at
 * the declaration that has the HTTP method, which may be an interface's or a superclass's.
 */
final class InheritedOperations {

  private InheritedOperations() {}

  /** Returns an error message for each unprotected operation of a resource class. */
  static List<String> unprotectedIn(Class<?> type) {
    if (Modifier.isAbstract(type.getModifiers())
        || hasIdempotent(type)
        || (typeHierarchy(type).noneMatch(candidate -> candidate.isAnnotationPresent(Path.class))
            && Stream.of(type.getDeclaredMethods())
                .noneMatch(InheritedOperations::hasIdempotent))) {
      return List.of();
    }
    return Stream.of(type.getMethods())
        .filter(
            method ->
                routedDeclaration(type, method)
                    .filter(declaration -> isAnnotationMissed(method, declaration))
                    .isPresent())
        .map(
            method ->
                ("%s.%s would run unprotected. Put @Idempotent on the class %s, or on both this method"
                        + " and the declaration that has its HTTP method")
                    .formatted(type.getName(), method.getName(), type.getSimpleName()))
        .toList();
  }

  private static boolean isAnnotationMissed(Method method, Method declaration) {
    boolean wantsProtection =
        hasIdempotent(method)
            || hasIdempotent(declaration)
            || hasIdempotent(declaration.getDeclaringClass());
    return wantsProtection
        && !(hasIdempotent(method) && hasIdempotent(declaration))
        && !KeyHeader.isSafe(OperationScanner.httpMethod(declaration).orElseThrow());
  }

  /** The nearest declaration of the method that has an HTTP method. */
  private static Optional<Method> routedDeclaration(Class<?> type, Method method) {
    return typeHierarchy(type)
        .flatMap(candidate -> Stream.of(candidate.getDeclaredMethods()))
        .filter(candidate -> candidate.getName().equals(method.getName()))
        .filter(
            candidate ->
                List.of(candidate.getParameterTypes()).equals(List.of(method.getParameterTypes())))
        .filter(candidate -> OperationScanner.httpMethod(candidate).isPresent())
        .findFirst();
  }

  private static Stream<Class<?>> typeHierarchy(Class<?> type) {
    Stream<Class<?>> parents =
        Stream.<Class<?>>concat(
            Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), parents.flatMap(InheritedOperations::typeHierarchy));
  }

  private static boolean hasIdempotent(AnnotatedElement element) {
    return element.isAnnotationPresent(Idempotent.class);
  }
}
