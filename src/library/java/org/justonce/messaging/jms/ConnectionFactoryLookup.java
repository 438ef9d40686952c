package org.justonce.messaging.jms;

import jakarta.jms.ConnectionFactory;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Looks up the JMS connection factory that the application refers to as {@code jms/justonce}. */
public final class ConnectionFactoryLookup {

  private static final String MODULE_JNDI_NAME = "java:comp/env/jms/justonce";

  /** The fallback for an EAR, where the thread that sends events belongs to no module. */
  private static final String APPLICATION_JNDI_NAME = "java:app/env/jms/justonce";

  public static final String JNDI_NAMES_TEXT =
      MODULE_JNDI_NAME + ", or in an EAR " + APPLICATION_JNDI_NAME;

  private ConnectionFactoryLookup() {}

  public static ConnectionFactory lookUp() throws NamingException {
    try {
      return InitialContext.doLookup(MODULE_JNDI_NAME);
    } catch (NamingException notInTheModule) {
      try {
        return InitialContext.doLookup(APPLICATION_JNDI_NAME);
      } catch (NamingException e) {
        notInTheModule.addSuppressed(e);
        throw notInTheModule;
      }
    }
  }
}
