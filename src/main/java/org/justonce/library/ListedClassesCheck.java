package org.justonce.library;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.annotation.HandlesTypes;
import jakarta.ws.rs.core.Application;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Checks the lists of the applications that {@link JustonceStartCheck} cannot see: WildFly shows an
 * {@link Application} to CDI only if it has a scope.
 */
@HandlesTypes(Application.class)
public class ListedClassesCheck implements ServletContainerInitializer {

  @Override
  public void onStartup(Set<Class<?>> applications, ServletContext context) {
    boolean wanted =
        ConfigProvider.getConfig()
            .getOptionalValue(JustonceStartCheck.SETTING, Boolean.class)
            .orElse(true);
    if (wanted && applications != null) {
      new StartReport(List.of(), List.of(), List.of(), ListedClasses.missingIn(applications))
          .requireNothingMissing();
    }
  }
}
