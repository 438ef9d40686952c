package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Parameter;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.idempotency.AnswerRecorder;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.NodeSingleton;

/**
 * The last filter before the idempotency filter. Rejects the request if one of the library's
 * filters is missing, and gives callers that have no tenant a namespace for their idempotency keys.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE - 2)
public class UnknownCallerFilter implements ContainerRequestFilter {

  @Context private HttpServletRequest request;
  @Context private ResourceInfo resource;
  @Context private Configuration configuration;
  @Inject private RoutedOperation routedOperation;
  @Inject private KeyScopes keyScopes;
  @Inject private LateFilterWarning lateFilterWarning;

  @Override
  public void filter(ContainerRequestContext context) {
    Caller caller = keyScopes.afterAllFilters(context, request);
    if (KeyHeader.isSafe(context.getMethod())) {
      return;
    }
    if (!configuration.isRegistered(IdempotencyFilter.class)
        || !configuration.isRegistered(AnswerRecorder.class)) {
      throw RejectionReason.NO_FILTER.reject(resource.getResourceMethod());
    }
    if (mayReadTheServletRequest(context)
        && !WebModuleSetup.hasServletFilter(request.getServletContext())) {
      throw RejectionReason.NO_SERVLET_FILTER.reject(resource.getResourceMethod());
    }
    lateFilterWarning.reportOnce(configuration);
    routedOperation.setCaller(caller);
  }

  /**
   * The idempotency filter consumes the body. Without the servlet filter, an operation can then
   * read the body only through an entity parameter.
   */
  private boolean mayReadTheServletRequest(ContainerRequestContext context) {
    return (context.getLength() > 0 || context.getHeaderString("Transfer-Encoding") != null)
        && Stream.of(resource.getResourceMethod().getParameters())
            .allMatch(UnknownCallerFilter::isNotEntityParameter);
  }

  private static boolean isNotEntityParameter(Parameter parameter) {
    return Stream.of(parameter.getAnnotations())
        .anyMatch(annotation -> annotation.annotationType().getName().startsWith("jakarta.ws.rs."));
  }

  /**
   * Warns of application filters that library version 1.0.0 skipped when it replayed a response.
   */
  @NodeSingleton
  static class LateFilterWarning {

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
}
