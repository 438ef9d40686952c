package org.justonce.messaging;

import jakarta.jms.ConnectionFactory;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Finds the connection factory that a setting names. */
final class NamedFactory {

  private NamedFactory() {}

  /**
   * The factory with this JNDI name.
   *
   * @throws IllegalStateException that names the setting, when the name is none of a factory
   */
  static ConnectionFactory of(String setting, String name) {
    try {
      return InitialContext.doLookup(name);
    } catch (NamingException | ClassCastException e) {
      throw new IllegalStateException(
          setting + " is '" + name + "', but the server has no connection factory of that name", e);
    }
  }
}
