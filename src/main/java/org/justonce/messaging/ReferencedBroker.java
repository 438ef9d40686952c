package org.justonce.messaging;

import jakarta.jms.ConnectionFactory;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The connection factory that the application refers to as {@code jms/justonce}. */
final class ReferencedBroker {

  private static final String OF_MODULE = "java:comp/env/jms/justonce";

  /** In an EAR the relay belongs to no module. */
  private static final String OF_APPLICATION = "java:app/env/jms/justonce";

  static final String NAMES = OF_MODULE + ", or in an EAR " + OF_APPLICATION;

  private ReferencedBroker() {}

  static ConnectionFactory lookUp() throws NamingException {
    try {
      return InitialContext.doLookup(OF_MODULE);
    } catch (NamingException notInTheModule) {
      try {
        return InitialContext.doLookup(OF_APPLICATION);
      } catch (NamingException e) {
        notInTheModule.addSuppressed(e);
        throw notInTheModule;
      }
    }
  }
}
