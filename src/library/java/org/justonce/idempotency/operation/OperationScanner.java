package org.justonce.idempotency.operation;

import static java.util.stream.Collectors.joining;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.justonce.idempotency.Idempotent;

/**
 * Finds the protected operations of the application at deployment, and refuses what cannot be one,
 * with a message that names the method: see {@link OperationPolicy#of}. What the container does not
 * show to extensions is refused at its first request.
 */
public class OperationScanner implements Extension {

  private final Map<String, OperationPolicy> found = new TreeMap<>();
  private final List<IllegalArgumentException> refused = new ArrayList<>();
  private String basePath = "";

  <T> void look(@Observes @WithAnnotations(Idempotent.class) ProcessAnnotatedType<T> event) {
    Class<T> type = event.getAnnotatedType().getJavaClass();
    for (Method method : type.getMethods()) {
      httpMethod(method)
          .filter(verb -> isProtected(type, method))
          .ifPresent(verb -> check(type, method, verb));
    }
  }

  void lookAtInheritance(@Observes ProcessAnnotatedType<?> event) {
    InheritedOperations.unprotectedIn(event.getAnnotatedType().getJavaClass())
        .forEach(fault -> refused.add(new IllegalArgumentException(fault)));
  }

  /**
   * The same for a class that CDI does not show.
   *
   * @return a sentence for each inherited operation that would run unprotected
   */
  public static List<String> unprotectedIn(Class<?> resource) {
    return InheritedOperations.unprotectedIn(resource);
  }

  <T> void readBasePath(
      @Observes @WithAnnotations(ApplicationPath.class) ProcessAnnotatedType<T> event) {
    ApplicationPath path =
        event.getAnnotatedType().getJavaClass().getAnnotation(ApplicationPath.class);
    if (path != null) {
      basePath = segments(path.value());
    }
  }

  private static boolean isProtected(Class<?> type, Method method) {
    return method.isAnnotationPresent(Idempotent.class)
        || type.isAnnotationPresent(Idempotent.class);
  }

  /** Each annotation of an HTTP method carries one that names it. */
  static Optional<String> httpMethod(Method method) {
    return Arrays.stream(method.getAnnotations())
        .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
        .filter(named -> named != null)
        .map(HttpMethod::value)
        .findFirst();
  }

  private void check(Class<?> type, Method method, String verb) {
    try {
      found.put(verb + " " + path(type, method), OperationPolicy.of(type, method));
    } catch (IllegalArgumentException e) {
      refused.add(e);
    }
  }

  private static String path(Class<?> type, Method method) {
    return Stream.of(type.getAnnotation(Path.class), method.getAnnotation(Path.class))
        .map(annotation -> annotation == null ? "" : segments(annotation.value()))
        .collect(joining());
  }

  /** With one slash in front and none behind, and parameters without their patterns. */
  private static String segments(String annotated) {
    String path = annotated.replaceAll("^/+|/+$", "");
    return path.isEmpty()
        ? ""
        : "/" + path.replaceAll("\\{\\s*([\\w.-]+)\\s*(?::[^{}]*)?}", "{$1}");
  }

  void report(@Observes AfterDeploymentValidation event) {
    refused.forEach(event::addDeploymentProblem);
  }

  /** The application's base path, for example {@code /api}; empty when it has none. */
  public String basePath() {
    return basePath;
  }

  /**
   * The operations by HTTP method and path, for example {@code POST /v1/orders/{id}}; the path is
   * relative to the application's base path.
   */
  public Map<String, OperationPolicy> operations() {
    return Map.copyOf(found);
  }
}
