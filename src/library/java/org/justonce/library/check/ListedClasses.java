package org.justonce.library.check;

import jakarta.ws.rs.core.Application;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.library.AnnotatedOperations;
import org.justonce.library.HostApplication;
import org.justonce.library.LibraryFeature;
import org.justonce.platform.Log;

/** Finds an {@link Application} that neither loads nor lists the library's REST providers. */
final class ListedClasses {

  static final String LOAD_SERVICES = "jakarta.ws.rs.loadServices";

  private static final Log LOG = Log.of(ListedClasses.class);

  private ListedClasses() {}

  /**
   * Names the applications that may have idempotent methods, but lack a provider of the library.
   */
  static List<String> withoutProviders(Set<Class<?>> applications) {
    return applications.stream()
        .filter(type -> inspect(type, "getProperties", ListedClasses::lacksProviders).orElse(false))
        .map(Class::getName)
        .sorted()
        .toList();
  }

  /** If no classes are listed, the server scans for them, and finds the library only in a WAR. */
  private static boolean lacksProviders(Application application) {
    if (!loadsNoServices(application)) {
      return false;
    }
    Set<Class<?>> listedClasses = listedClassesOf(application);
    boolean needed =
        listedClasses.isEmpty()
            ? !HostApplication.isInAWar()
            : listedClasses.stream().anyMatch(ListedClasses::mayLeadToIdempotentMethod);
    return needed
        && !listedClasses.contains(LibraryFeature.class)
        && !listedClasses.containsAll(LibraryFeature.PROVIDERS);
  }

  /** Whether the application lists the idempotency filter, or the feature that registers it. */
  static boolean listsIdempotencyFilter(Class<?> application) {
    Set<Class<?>> listedClasses =
        inspect(application, "getClasses", ListedClasses::listedClassesOf).orElse(Set.of());
    return listedClasses.contains(LibraryFeature.class)
        || listedClasses.contains(IdempotencyFilter.class);
  }

  /** Applies the reader to a new application instance; empty unless it overrides the method. */
  private static <T> Optional<T> inspect(
      Class<?> application, String method, Function<Application, T> reader) {
    try {
      if (Modifier.isAbstract(application.getModifiers())
          || application.getMethod(method).getDeclaringClass() == Application.class) {
        return Optional.empty();
      }
      return Optional.of(application.asSubclass(Application.class).getConstructor().newInstance())
          .map(reader);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("Cannot check that " + application.getName() + " gets the filters of Justonce", e);
      return Optional.empty();
    }
  }

  private static boolean loadsNoServices(Application application) {
    Map<String, Object> properties = application.getProperties();
    return properties != null && isOff(properties.get(LOAD_SERVICES));
  }

  @SuppressWarnings("deprecation") // servers still support getSingletons
  private static Set<Class<?>> listedClassesOf(Application application) {
    Set<Class<?>> listedClasses = new HashSet<>();
    Optional.ofNullable(application.getClasses()).ifPresent(listedClasses::addAll);
    Optional.ofNullable(application.getSingletons())
        .ifPresent(all -> all.forEach(one -> listedClasses.add(one.getClass())));
    return listedClasses;
  }

  static boolean isOff(Object loadServices) {
    return "false".equalsIgnoreCase(String.valueOf(loadServices));
  }

  private static boolean mayLeadToIdempotentMethod(Class<?> type) {
    return Stream.of(type.getMethods())
        .anyMatch(
            method ->
                AnnotatedOperations.isProtected(type, method)
                    || AnnotatedOperations.isSubResourceLocator(type, method));
  }
}
