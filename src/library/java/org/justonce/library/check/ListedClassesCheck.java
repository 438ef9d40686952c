package org.justonce.library.check;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.annotation.HandlesTypes;
import jakarta.ws.rs.core.Application;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.container.SetupException;
import org.justonce.library.LibraryFeature;

/**
 * Checks that a web module which sets {@code jakarta.ws.rs.loadServices} to false registers the
 * library's providers itself. Otherwise a non-CDI resource would ignore idempotency keys.
 */
@HandlesTypes(Application.class)
public class ListedClassesCheck implements ServletContainerInitializer {

  @Override
  public void onStartup(Set<Class<?>> applications, ServletContext context) {
    boolean enabled =
        ConfigProvider.getConfig()
            .getOptionalValue(JustonceStartCheck.ENABLED_SETTING, Boolean.class)
            .orElse(true);
    if (!enabled) {
      return;
    }
    Set<Class<?>> applicationClasses = applications == null ? Set.of() : applications;
    new StartReport(
            List.of(), List.of(), List.of(), ListedClasses.withoutProviders(applicationClasses))
        .requireNothingMissing();
    for (ServletRegistration servlet : context.getServletRegistrations().values()) {
      if (ListedClasses.isOff(servlet.getInitParameter(ListedClasses.LOAD_SERVICES))
          && !servlet.getInitParameters().toString().contains("org.justonce")
          && applicationClasses.stream().noneMatch(ListedClasses::listsIdempotencyFilter)) {
        throw new SetupException(
            "Justonce cannot start. The servlet %s sets %s to false. Remove that, or let it register %s."
                .formatted(
                    servlet.getName(),
                    ListedClasses.LOAD_SERVICES,
                    LibraryFeature.class.getName()));
      }
    }
  }
}
