package org.justonce.library;

import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;
import java.util.List;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.ResponseRecorder;
import org.justonce.idempotency.admission.PreferenceAppliedFilter;
import org.justonce.idempotency.transaction.KeyActionFilter;
import org.justonce.library.check.ReflectionCheck;
import org.justonce.library.interception.OperationFilter;
import org.justonce.library.interception.UnknownCallerFilter;
import org.justonce.problem.ProblemBodyWriter;

/**
 * Registers Justonce's filters and other providers with a Jakarta REST application. The server
 * loads it as a service, so it also reaches applications that list their classes, and modules of an
 * EAR. Register it yourself only if you set {@code jakarta.ws.rs.loadServices} to false.
 */
public class LibraryFeature implements Feature {

  /** The providers in the library's jar. */
  public static final List<Class<?>> PROVIDERS =
      List.of(
          ResponseRecorder.class,
          IdempotencyFilter.class,
          KeyActionFilter.class,
          PreferenceAppliedFilter.class,
          MalformedJson.class,
          OperationFilter.class,
          ProblemMapper.class,
          UnknownCallerFilter.class,
          ProblemBodyWriter.class);

  @Override
  public boolean configure(FeatureContext context) {
    Configuration configuration = context.getConfiguration();
    if (configuration.getRuntimeType() != RuntimeType.SERVER) {
      return false;
    }
    checkDetectionOfMappedExceptions(context);
    PROVIDERS.stream()
        .filter(provider -> !configuration.isRegistered(provider))
        .forEach(context::register);
    return true;
  }

  /**
   * {@link OperationFilter} uses one of these internals to tell that a response was mapped from an
   * exception, and so must roll back. The first argument supplies a class loader that sees them.
   */
  private void checkDetectionOfMappedExceptions(FeatureContext context) {
    boolean isJersey = context.getClass().getName().startsWith("org.glassfish.jersey.");
    ReflectionCheck.warnIfMissing(
        isJersey ? this : context,
        isJersey
            ? "org.glassfish.jersey.server.ContainerResponse isMappedFromException"
            : "org.jboss.resteasy.core.SynchronousDispatcher writeException",
        "An EJB that CDI does not intercept may commit after an exception.");
  }
}
