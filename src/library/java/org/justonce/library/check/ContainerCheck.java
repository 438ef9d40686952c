package org.justonce.library.check;

import jakarta.servlet.ServletContextListener;
import org.justonce.container.SetupException;

/**
 * Fails the start of an application without a CDI container, such as Spring Boot or Tomcat, where
 * nothing would read {@code @Idempotent}. Spring Boot creates this class as an auto-configuration.
 * Because the class is a listener, that also happens with lazy initialization.
 */
public class ContainerCheck implements ServletContextListener {

  public static final String GATEWAY_HINT =
      "To protect another kind of endpoint, such as Spring MVC's, put the Justonce gateway in front"
          + " of it.";

  private static volatile boolean hasContainer;

  ContainerCheck() {
    requireContainer();
  }

  /** Called when a CDI container has loaded the library's extension. */
  public static void recordContainerFound() {
    hasContainer = true;
  }

  public static void requireContainer() {
    if (!hasContainer) {
      throw new SetupException(
          "Justonce cannot start. justonce-layers needs a Jakarta EE server with CDI and Jakarta"
              + " REST, or @Idempotent would protect nothing. Remove the dependency. "
              + GATEWAY_HINT);
    }
  }
}
