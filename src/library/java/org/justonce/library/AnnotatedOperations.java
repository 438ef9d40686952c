package org.justonce.library;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ProtectedOperationCheck;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.SetupException;

/** Reads from a class which of its methods {@link Idempotent} is meant to protect. */
final class AnnotatedOperations {

  /**
   * Begins the names of the supertypes and annotations of classes that take requests or messages.
   */
  private static final Pattern OF_AN_ENDPOINT =
      Pattern.compile(
          "jakarta\\.(ws\\.rs|servlet|jws|websocket|jms)\\.|org\\.springframework\\.(web\\.|stereotype\\.Controller)");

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
   * Checks that Jakarta REST can read each annotation of the class. On a provider or an application
   * it is a name binding. On a service it does no harm, and is only logged.
   *
   * @throws SetupException for one on a controller, a servlet or a sub-resource locator, which
   *     would take requests unprotected, unless the application has chosen the behaviour of 1.0.0
   */
  static void requireNoneMisplaced(Class<?> type) {
    if (Modifier.isAbstract(type.getModifiers())) {
      return;
    }
    List<String> inherited = ProtectedOperationCheck.unprotectedIn(type);
    if (!inherited.isEmpty()) {
      report(String.join(". ", inherited) + ".", true);
    }
    boolean isResource =
        Stream.of(type.getMethods()).anyMatch(method -> httpMethod(type, method).isPresent());
    for (Method method : type.getDeclaredMethods()) {
      if (isAnnotated(method) && httpMethod(type, method).isEmpty()) {
        report(
            misplaced(type.getName() + "." + method.getName()),
            isLocator(type, method) || (!isResource && isEndpoint(type)));
      }
    }
    if (isAnnotated(type)
        && ancestry(type).noneMatch(one -> one.getName().startsWith("jakarta.ws.rs."))
        && !isResource) {
      report(misplaced(type.getName()), isEndpoint(type));
    }
  }

  private static boolean isEndpoint(Class<?> type) {
    Stream<Class<?>> annotations =
        Stream.<AnnotatedElement>concat(ancestry(type), Stream.of(type.getMethods()))
            .flatMap(element -> Stream.of(element.getAnnotations()))
            .map(Annotation::annotationType);
    return Stream.concat(ancestry(type), annotations)
        .anyMatch(one -> OF_AN_ENDPOINT.matcher(one.getName()).lookingAt());
  }

  private static void report(String fault, boolean takesRequests) {
    if (takesRequests && !Compatibility.readVersion100()) {
      throw new SetupException("Justonce cannot start. " + fault + Compatibility.HINT);
    }
    Warnings.once(fault);
  }

  private static String misplaced(String name) {
    return "@Idempotent on "
        + name
        + " would protect nothing. Put it on a Jakarta REST method with @POST, @PUT, @PATCH or"
        + " @DELETE. "
        + ContainerCheck.GATEWAY;
  }

  /** Logs the protected operations that are neither {@code @Transactional} nor of an EJB. */
  static void reportThoseWithoutTransaction(Class<?> type, TransactionBoundaries boundaries) {
    Stream.of(type.getMethods())
        .filter(method -> !Modifier.isAbstract(type.getModifiers()) && !method.isBridge())
        .filter(method -> isProtected(type, method) && !boundaries.includes(type, method))
        .forEach(
            method ->
                Warnings.once(
                    method,
                    "is @Idempotent without a transaction. Add @Transactional, so that it saves the same with and without a key."));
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
