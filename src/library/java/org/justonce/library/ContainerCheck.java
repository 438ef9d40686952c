package org.justonce.library;

import jakarta.servlet.ServletContextListener;
import org.justonce.platform.SetupException;

/**
 * Stops an application that has the library and no CDI container, such as one on Spring Boot or
 * Tomcat: nothing there would read the annotation. Spring Boot makes an instance because the jar
 * names it, and does so in spite of lazy initialization because it is a listener.
 */
class ContainerCheck implements ServletContextListener {

  /** The way out for whatever is no Jakarta REST operation. */
  static final String GATEWAY =
      "To protect another kind of endpoint, such as Spring MVC's, put the Justonce gateway in front"
          + " of it.";

  private static volatile boolean hasContainer;

  ContainerCheck() {
    requireContainer();
  }

  /** A CDI container has loaded the library's extension. */
  static void containerFound() {
    hasContainer = true;
  }

  static void requireContainer() {
    if (!hasContainer) {
      throw new SetupException(
          "Justonce cannot start. justonce-layers needs a Jakarta EE server with CDI and Jakarta"
              + " REST, or @Idempotent would protect nothing. Remove the dependency. "
              + GATEWAY);
    }
  }
}
