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
import org.justonce.container.SetupException;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.operation.OperationScanner;
import org.justonce.library.check.ContainerCheck;

/** Finds the methods that {@link Idempotent} protects, and reports misplaced annotations. */
public final class AnnotatedOperations {

  /** Matches the supertypes and annotations of classes that receive requests or messages. */
  private static final Pattern ENDPOINT_TYPE_PREFIX =
      Pattern.compile(
          "jakarta\\.(ws\\.rs|servlet|jws|websocket|jms)\\.|org\\.springframework\\.(web\\.|stereotype\\.Controller)");

  private AnnotatedOperations() {}

  /** Whether the method or its class is annotated, and the HTTP method is unsafe, such as POST. */
  public static boolean isProtected(Class<?> type, Method method) {
    return (isAnnotated(method) || isAnnotated(type))
        && httpMethod(type, method).filter(name -> !KeyHeader.isSafe(name)).isPresent();
  }

  /** The protected methods of a class, with the inherited ones; none for an abstract class. */
  public static List<Method> operationsOf(Class<?> type) {
    return Modifier.isAbstract(type.getModifiers())
        ? List.of()
        : Stream.of(type.getMethods())
            .filter(method -> isProtected(type, method) && !isBridgeToOverride(method))
            .toList();
  }

  /**
   * Whether the library tracks the calls of the class's operations, and needs their transactions.
   */
  public static boolean isTracked(Class<?> resource) {
    return !resource.isAnnotationPresent(DelegatingResource.class);
  }

  /** Other bridges stand for the methods of a superclass that is not public. */
  private static boolean isBridgeToOverride(Method method) {
    return method.isBridge()
        && Stream.of(method.getDeclaringClass().getDeclaredMethods())
            .anyMatch(
                other ->
                    !other.isBridge()
                        && other.getName().equals(method.getName())
                        && other.getParameterCount() == method.getParameterCount());
  }

  public static boolean isSubResourceLocator(Class<?> type, Method method) {
    return method.isAnnotationPresent(Path.class) && httpMethod(type, method).isEmpty();
  }

  /**
   * Checks that each {@code @Idempotent} in the class is where Jakarta REST reads it. On a provider
   * or an application, the annotation is a name binding. On a service it is harmless, and only
   * logged.
   *
   * @throws SetupException if the annotation is on a controller, a servlet or a sub-resource
   *     locator, which would run unprotected
   */
  static void requireNoneMisplaced(Class<?> type) {
    if (Modifier.isAbstract(type.getModifiers())) {
      return;
    }
    List<String> unprotectedMethods = OperationScanner.unprotectedIn(type);
    if (!unprotectedMethods.isEmpty()) {
      failOrWarn(String.join(". ", unprotectedMethods) + ".", true);
    }
    boolean isResource =
        Stream.of(type.getMethods()).anyMatch(method -> httpMethod(type, method).isPresent());
    for (Method method : type.getDeclaredMethods()) {
      if (isAnnotated(method) && httpMethod(type, method).isEmpty()) {
        failOrWarn(
            misplacedMessage(type.getName() + "." + method.getName()),
            isSubResourceLocator(type, method) || (!isResource && isEndpoint(type)));
      }
    }
    if (isAnnotated(type)
        && typeHierarchy(type).noneMatch(one -> one.getName().startsWith("jakarta.ws.rs."))
        && !isResource) {
      failOrWarn(misplacedMessage(type.getName()), isEndpoint(type));
    }
  }

  private static boolean isEndpoint(Class<?> type) {
    Stream<Class<?>> annotations =
        Stream.<AnnotatedElement>concat(typeHierarchy(type), Stream.of(type.getMethods()))
            .flatMap(element -> Stream.of(element.getAnnotations()))
            .map(Annotation::annotationType);
    return Stream.concat(typeHierarchy(type), annotations)
        .anyMatch(one -> ENDPOINT_TYPE_PREFIX.matcher(one.getName()).lookingAt());
  }

  private static void failOrWarn(String message, boolean takesRequests) {
    if (takesRequests) {
      throw new SetupException("Justonce cannot start. " + message);
    }
    Warnings.logOnce(message);
  }

  private static String misplacedMessage(String name) {
    return "@Idempotent on "
        + name
        + " would protect nothing. Put it on a Jakarta REST method with @POST, @PUT, @PATCH or"
        + " @DELETE. "
        + ContainerCheck.GATEWAY_HINT;
  }

  /** The HTTP method declared on the Java method, or on a method that it overrides. */
  private static Optional<String> httpMethod(Class<?> type, Method method) {
    return typeHierarchy(type)
        .flatMap(one -> Stream.of(one.getDeclaredMethods()))
        .filter(declared -> declared.equals(method) || overrides(method, declared))
        .flatMap(declared -> Stream.of(declared.getAnnotations()))
        .flatMap(one -> Stream.ofNullable(one.annotationType().getAnnotation(HttpMethod.class)))
        .map(HttpMethod::value)
        .findFirst();
  }

  /** Accepts wider parameter types in {@code declared}, because that method may be generic. */
  private static boolean overrides(Method method, Method declared) {
    Class<?>[] parameterTypes = method.getParameterTypes();
    Class<?>[] inheritedTypes = declared.getParameterTypes();
    return declared.getDeclaringClass() != method.getDeclaringClass()
        && declared.getName().equals(method.getName())
        && parameterTypes.length == inheritedTypes.length
        && IntStream.range(0, parameterTypes.length)
            .allMatch(i -> inheritedTypes[i].isAssignableFrom(parameterTypes[i]));
  }

  private static Stream<Class<?>> typeHierarchy(Class<?> type) {
    List<Class<?>> parents = new ArrayList<>(List.of(type.getInterfaces()));
    if (type.getSuperclass() != null) {
      parents.add(0, type.getSuperclass());
    }
    return Stream.concat(
        Stream.of(type), parents.stream().flatMap(AnnotatedOperations::typeHierarchy));
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return element.isAnnotationPresent(Idempotent.class);
  }
}
