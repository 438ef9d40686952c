package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Configuration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.platform.NodeSingleton;

/** Warns of application filters that library version 1.0.0 skipped when it replayed a response. */
@NodeSingleton
class LateFilterWarning {

  private static final Pattern LIBRARY_OR_SERVER_PACKAGE =
      Pattern.compile(
          "(org\\.(justonce|jboss|glassfish)|com\\.ibm\\.ws|io\\.(openliberty|smallrye)|fish\\.payara)\\.");

  private final AtomicBoolean reported = new AtomicBoolean();

  @Inject private Compatibility compatibility;

  /** Logs the filters at the first idempotent request, when all providers are registered. */
  void reportOnce(Configuration restConfig) {
    if (compatibility.isVersion100() || reported.getAndSet(true)) {
      return;
    }
    Stream.concat(
            restConfig.getClasses().stream(),
            restConfig.getInstances().stream().map(Object::getClass))
        .filter(LateFilterWarning::isLateRequestFilter)
        .forEach(
            filter ->
                Warnings.logOnce(
                    "The filter "
                        + filter.getName()
                        + " runs for replays too. If it writes, or checks a precondition such as"
                        + " If-Match, move that into the operation."
                        + Compatibility.V1_0_HINT));
  }

  private static boolean isLateRequestFilter(Class<?> provider) {
    Priority priority = provider.getAnnotation(Priority.class);
    return ContainerRequestFilter.class.isAssignableFrom(provider)
        && !provider.isAnnotationPresent(PreMatching.class)
        && !LIBRARY_OR_SERVER_PACKAGE.matcher(provider.getName()).lookingAt()
        && priority != null
        && priority.value() > Priorities.USER
        && priority.value() < Integer.MAX_VALUE;
  }
}
