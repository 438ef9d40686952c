package org.justonce.library;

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
import org.justonce.platform.Log;

/**
 * Finds the providers that an {@link Application} lacks because it keeps the server from loading
 * {@link LibraryFeature}.
 */
final class ListedClasses {

  static final String LOAD_SERVICES = "jakarta.ws.rs.loadServices";

  private static final Log LOG = Log.of(ListedClasses.class);

  private ListedClasses() {}

  /** The class names of those that any of them lacks while it may serve a protected operation. */
  static List<String> missingIn(Set<Class<?>> applications) {
    return applications.stream().flatMap(one -> missingIn(one).stream()).distinct().toList();
  }

  private static List<String> missingIn(Class<?> application) {
    return read(
            application,
            "getProperties",
            one -> loadsNoServices(one) ? lacking(listOf(one)) : List.<String>of())
        .orElse(List.of());
  }

  /** Without a list the server scans, which finds the library in a WAR alone. */
  private static List<String> lacking(Set<Class<?>> listed) {
    boolean needed =
        listed.isEmpty()
            ? !HostApplication.isInAWar()
            : listed.stream().anyMatch(ListedClasses::mayLeadToAProtectedOperation);
    if (!needed || listed.contains(LibraryFeature.class)) {
      return List.of();
    }
    List<Class<?>> early =
        Compatibility.readVersion100() ? LibraryFeature.EARLY_PROVIDERS : List.of();
    return Stream.concat(LibraryFeature.PROVIDERS.stream(), early.stream())
        .filter(provider -> !listed.contains(provider))
        .map(Class::getName)
        .toList();
  }

  /** Whether its own list has the filter, or the feature that brings it. */
  static boolean hasTheFilter(Class<?> application) {
    Set<Class<?>> listed = read(application, "getClasses", ListedClasses::listOf).orElse(Set.of());
    return listed.contains(LibraryFeature.class) || listed.contains(IdempotencyFilter.class);
  }

  /** Makes an instance only of an application that overrides the method. */
  private static <T> Optional<T> read(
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

  @SuppressWarnings("deprecation") // servers still serve singletons
  private static Set<Class<?>> listOf(Application application) {
    Set<Class<?>> listed = new HashSet<>();
    Optional.ofNullable(application.getClasses()).ifPresent(listed::addAll);
    Optional.ofNullable(application.getSingletons())
        .ifPresent(all -> all.forEach(one -> listed.add(one.getClass())));
    return listed;
  }

  static boolean isOff(Object loadServices) {
    return "false".equalsIgnoreCase(String.valueOf(loadServices));
  }

  private static boolean mayLeadToAProtectedOperation(Class<?> type) {
    return Stream.of(type.getMethods())
        .anyMatch(
            method ->
                AnnotatedOperations.isProtected(type, method)
                    || AnnotatedOperations.isLocator(type, method));
  }
}
