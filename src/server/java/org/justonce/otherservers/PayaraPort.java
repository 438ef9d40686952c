package org.justonce.otherservers;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/**
 * Tells {@code after-boot.asadmin} whether to open Payara's port. Without the application, Payara
 * would respond with 404, which shops and payment providers take as final.
 */
@WebListener
public class PayaraPort implements ServletContextListener {

  private static final String PROPERTY = "org.justonce.serving";

  @Override
  public void contextInitialized(ServletContextEvent event) {
    System.setProperty(PROPERTY, "true");
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    System.clearProperty(PROPERTY);
  }
}
