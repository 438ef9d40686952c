package org.justonce.library;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ProtectedOperationCheck;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.SetupException;

/** Reads from a class which of its methods {@link Idempotent} is meant to protect. */
final class AnnotatedOperations {

  private AnnotatedOperations() {}

  /** Whether the method is annotated, itself or by its class, and takes unsafe requests. */
  static boolean isProtected(Class<?> type, Method method) {
    return (isAnnotated(method) || isAnnotated(type))
        && httpMethod(type, method).filter(name -> !KeyHeader.isSafe(name)).isPresent();
  }

  /** Whether the method hands the request on to a sub-resource. */
  static boolean isLocator(Class<?> type, Method method) {
    return method.isAnnotationPresent(Path.class) && httpMethod(type, method).isEmpty();
  }

  /**
   * Passes if Jakarta REST can read each annotation of the class. On a provider or an application
   * it is a name binding.
   *
   * @throws SetupException for one on a controller, a servlet, a service or a sub-resource locator
   */
  static void requireNoneMisplaced(Class<?> type) {
    if (Modifier.isAbstract(type.getModifiers())) {
      return;
    }
    List<String> inherited = ProtectedOperationCheck.unprotectedIn(type);
    if (!inherited.isEmpty()) {
      throw new SetupException("Justonce cannot start. " + String.join(". ", inherited));
    }
    for (Method method : type.getDeclaredMethods()) {
      if (isAnnotated(method) && httpMethod(type, method).isEmpty()) {
        throw misplaced(type.getName() + "." + method.getName());
      }
    }
    if (isAnnotated(type)
        && ancestry(type).noneMatch(one -> one.getName().startsWith("jakarta.ws.rs."))
        && Stream.of(type.getMethods()).allMatch(method -> httpMethod(type, method).isEmpty())) {
      throw misplaced(type.getName());
    }
  }

  private static SetupException misplaced(String name) {
    return new SetupException(
        "Justonce cannot start. @Idempotent on "
            + name
            + " would protect nothing. Put it on a Jakarta REST method with @POST, @PUT, @PATCH or"
            + " @DELETE. "
            + ContainerCheck.GATEWAY);
  }

  /** That of the method, or of one that it overrides. */
  private static Optional<String> httpMethod(Class<?> type, Method method) {
    return ancestry(type)
        .flatMap(one -> Stream.of(one.getDeclaredMethods()))
        .filter(declared -> declared.equals(method) || overrides(method, declared))
        .flatMap(declared -> Stream.of(declared.getAnnotations()))
        .flatMap(one -> Stream.ofNullable(one.annotationType().getAnnotation(HttpMethod.class)))
        .map(HttpMethod::value)
        .findFirst();
  }

  /** A parameter of a generic declaration has a wider type. */
  private static boolean overrides(Method method, Method declared) {
    Class<?>[] own = method.getParameterTypes();
    Class<?>[] inherited = declared.getParameterTypes();
    return declared.getDeclaringClass() != method.getDeclaringClass()
        && declared.getName().equals(method.getName())
        && own.length == inherited.length
        && IntStream.range(0, own.length).allMatch(i -> inherited[i].isAssignableFrom(own[i]));
  }

  private static Stream<Class<?>> ancestry(Class<?> type) {
    List<Class<?>> parents = new ArrayList<>(List.of(type.getInterfaces()));
    if (type.getSuperclass() != null) {
      parents.add(0, type.getSuperclass());
    }
    return Stream.concat(Stream.of(type), parents.stream().flatMap(AnnotatedOperations::ancestry));
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return element.isAnnotationPresent(Idempotent.class);
  }
}
