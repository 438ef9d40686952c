package org.justonce.library;

import jakarta.ws.rs.core.Application;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.Log;

/**
 * Finds the providers that an {@link Application} has left out of its own list of classes. A server
 * adds none to such a list, so its operations would run unprotected, and nothing would say so.
 */
final class ListedClasses {

  private static final Log LOG = Log.of(ListedClasses.class);

  /** Each provider in the library's jar. */
  static final List<String> PROVIDERS =
      List.of(
          "org.justonce.idempotency.AnswerRecorder",
          "org.justonce.idempotency.IdempotencyFilter",
          "org.justonce.idempotency.KeyActionFilter",
          "org.justonce.idempotency.PreferenceAppliedFilter",
          "org.justonce.library.MalformedJson",
          "org.justonce.library.OperationFilter",
          "org.justonce.library.ProblemMapper",
          "org.justonce.library.UnknownCallerFilter",
          "org.justonce.platform.ProblemBodyWriter");

  private ListedClasses() {}

  /** The class names of those that any of them lacks while it lists a protected resource. */
  static List<String> missingIn(Set<Class<?>> applications) {
    return applications.stream().flatMap(one -> missingIn(one).stream()).distinct().toList();
  }

  private static List<String> missingIn(Class<?> application) {
    Set<Class<?>> listed = listOf(application);
    if (listed.stream().noneMatch(ListedClasses::isProtected)) {
      return List.of();
    }
    List<String> names = listed.stream().map(Class::getName).toList();
    return PROVIDERS.stream().filter(provider -> !names.contains(provider)).toList();
  }

  /** Makes an instance only of an application that has a list. */
  @SuppressWarnings("deprecation") // servers still serve singletons
  private static Set<Class<?>> listOf(Class<?> application) {
    try {
      if (Modifier.isAbstract(application.getModifiers())
          || !(overrides(application, "getClasses") || overrides(application, "getSingletons"))) {
        return Set.of();
      }
      Application lists = application.asSubclass(Application.class).getConstructor().newInstance();
      Set<Class<?>> listed = new HashSet<>();
      Optional.ofNullable(lists.getClasses()).ifPresent(listed::addAll);
      Optional.ofNullable(lists.getSingletons())
          .ifPresent(all -> all.forEach(one -> listed.add(one.getClass())));
      return listed;
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("Cannot check that " + application.getName() + " lists " + PROVIDERS, e);
      return Set.of();
    }
  }

  private static boolean overrides(Class<?> application, String method)
      throws NoSuchMethodException {
    return application.getMethod(method).getDeclaringClass() != Application.class;
  }

  private static boolean isProtected(Class<?> type) {
    return !PROVIDERS.contains(type.getName())
        && (type.isAnnotationPresent(Idempotent.class)
            || Stream.of(type.getMethods())
                .anyMatch(method -> method.isAnnotationPresent(Idempotent.class)));
  }
}
