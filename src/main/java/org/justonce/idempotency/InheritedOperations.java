package org.justonce.idempotency;

import jakarta.ws.rs.Path;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.platform.KeyHeader;

/**
 * Finds operations whose {@link Idempotent} stands where a server does not look for it, so that
 * they would run twice without a word. A server looks at the resource's own class, and at the
 * declaration that has the HTTP method, which may be an interface's or a superclass's.
 */
final class InheritedOperations {

  private InheritedOperations() {}

  /** A sentence for each; none if the class is no resource. */
  static List<String> unprotectedIn(Class<?> type) {
    if (Modifier.isAbstract(type.getModifiers())
        || isMarked(type)
        || (ancestry(type).noneMatch(one -> one.isAnnotationPresent(Path.class))
            && Stream.of(type.getDeclaredMethods()).noneMatch(InheritedOperations::isMarked))) {
      return List.of();
    }
    return Stream.of(type.getMethods())
        .filter(
            method -> routed(type, method).filter(routed -> isMissed(method, routed)).isPresent())
        .map(
            method ->
                ("%s.%s would run unprotected. Put @Idempotent on the class %s, or on both this method"
                        + " and the declaration that has its HTTP method")
                    .formatted(type.getName(), method.getName(), type.getSimpleName()))
        .toList();
  }

  private static boolean isMissed(Method method, Method routed) {
    boolean wanted = isMarked(method) || isMarked(routed) || isMarked(routed.getDeclaringClass());
    return wanted
        && !(isMarked(method) && isMarked(routed))
        && !KeyHeader.isSafe(ProtectedOperationCheck.httpMethod(routed).orElseThrow());
  }

  /** The nearest declaration of the method that has an HTTP method. */
  private static Optional<Method> routed(Class<?> type, Method method) {
    return ancestry(type)
        .flatMap(one -> Stream.of(one.getDeclaredMethods()))
        .filter(one -> one.getName().equals(method.getName()))
        .filter(one -> List.of(one.getParameterTypes()).equals(List.of(method.getParameterTypes())))
        .filter(one -> ProtectedOperationCheck.httpMethod(one).isPresent())
        .findFirst();
  }

  private static Stream<Class<?>> ancestry(Class<?> type) {
    Stream<Class<?>> parents =
        Stream.<Class<?>>concat(
            Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), parents.flatMap(InheritedOperations::ancestry));
  }

  private static boolean isMarked(AnnotatedElement element) {
    return element.isAnnotationPresent(Idempotent.class);
  }
}
