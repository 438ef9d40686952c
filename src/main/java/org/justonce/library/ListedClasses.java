package org.justonce.library;

import jakarta.ws.rs.core.Application;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.platform.Log;

/**
 * Finds the providers that an {@link Application} lacks because it keeps the server from loading
 * {@link LibraryFeature}, and has a list of classes without them.
 */
final class ListedClasses {

  static final String LOAD_SERVICES = "jakarta.ws.rs.loadServices";

  private static final Log LOG = Log.of(ListedClasses.class);

  private ListedClasses() {}

  /** The class names of those that any of them lacks while it lists a protected resource. */
  static List<String> missingIn(Set<Class<?>> applications) {
    return applications.stream().flatMap(one -> missingIn(one).stream()).distinct().toList();
  }

  private static List<String> missingIn(Class<?> application) {
    Set<Class<?>> listed = listOf(application);
    if (listed.contains(LibraryFeature.class)
        || listed.stream().noneMatch(ListedClasses::isProtected)) {
      return List.of();
    }
    return LibraryFeature.PROVIDERS.stream()
        .filter(provider -> !listed.contains(provider))
        .map(Class::getName)
        .toList();
  }

  /** Empty if the server loads services. Makes an instance only if it may forbid that. */
  @SuppressWarnings("deprecation") // servers still serve singletons
  private static Set<Class<?>> listOf(Class<?> application) {
    try {
      if (Modifier.isAbstract(application.getModifiers())
          || application.getMethod("getProperties").getDeclaringClass() == Application.class) {
        return Set.of();
      }
      Application lists = application.asSubclass(Application.class).getConstructor().newInstance();
      Map<String, Object> properties = lists.getProperties();
      if (properties == null || !isOff(properties.get(LOAD_SERVICES))) {
        return Set.of();
      }
      Set<Class<?>> listed = new HashSet<>();
      Optional.ofNullable(lists.getClasses()).ifPresent(listed::addAll);
      Optional.ofNullable(lists.getSingletons())
          .ifPresent(all -> all.forEach(one -> listed.add(one.getClass())));
      return listed;
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("Cannot check that " + application.getName() + " gets the filters of Justonce", e);
      return Set.of();
    }
  }

  static boolean isOff(Object loadServices) {
    return "false".equalsIgnoreCase(String.valueOf(loadServices));
  }

  private static boolean isProtected(Class<?> type) {
    return Stream.of(type.getMethods())
        .anyMatch(method -> AnnotatedOperations.isProtected(type, method));
  }
}
