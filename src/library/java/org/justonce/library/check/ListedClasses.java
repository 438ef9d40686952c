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

/** Finds the library's REST providers that an {@link Application} neither loads nor lists. */
final class ListedClasses {

  static final String LOAD_SERVICES = "jakarta.ws.rs.loadServices";

  private static final Log LOG = Log.of(ListedClasses.class);

  private ListedClasses() {}

  /** Names the providers that are missing in an application which may have idempotent methods. */
  static List<String> missingProvidersIn(Set<Class<?>> applications) {
    return applications.stream()
        .flatMap(one -> missingProvidersIn(one).stream())
        .distinct()
        .toList();
  }

  private static List<String> missingProvidersIn(Class<?> application) {
    return inspect(
            application,
            "getProperties",
            one ->
                loadsNoServices(one) ? missingProviders(listedClassesOf(one)) : List.<String>of())
        .orElse(List.of());
  }

  /** If no classes are listed, the server scans for them, and finds the library only in a WAR. */
  private static List<String> missingProviders(Set<Class<?>> listedClasses) {
    boolean needed =
        listedClasses.isEmpty()
            ? !HostApplication.isInAWar()
            : listedClasses.stream().anyMatch(ListedClasses::mayLeadToIdempotentMethod);
    if (!needed || listedClasses.contains(LibraryFeature.class)) {
      return List.of();
    }
    return LibraryFeature.PROVIDERS.stream()
        .filter(provider -> !listedClasses.contains(provider))
        .map(Class::getName)
        .toList();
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
