package org.justonce.library;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.annotation.HandlesTypes;
import jakarta.ws.rs.core.Application;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.platform.SetupException;

/**
 * Checks that a web module gets the library's providers if it keeps the server from loading
 * services. Nothing else would stop an operation that is no CDI bean from running without them.
 */
@HandlesTypes(Application.class)
public class ListedClassesCheck implements ServletContainerInitializer {

  @Override
  public void onStartup(Set<Class<?>> applications, ServletContext context) {
    boolean wanted =
        ConfigProvider.getConfig()
            .getOptionalValue(JustonceStartCheck.SETTING, Boolean.class)
            .orElse(true);
    if (!wanted) {
      return;
    }
    Set<Class<?>> all = applications == null ? Set.of() : applications;
    new StartReport(List.of(), List.of(), List.of(), ListedClasses.missingIn(all))
        .requireNothingMissing();
    for (ServletRegistration servlet : context.getServletRegistrations().values()) {
      if (ListedClasses.isOff(servlet.getInitParameter(ListedClasses.LOAD_SERVICES))
          && !servlet.getInitParameters().toString().contains("org.justonce")
          && all.stream().noneMatch(ListedClasses::hasTheFilter)) {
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
