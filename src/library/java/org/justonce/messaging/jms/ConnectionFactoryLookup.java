package org.justonce.messaging.jms;

import jakarta.jms.ConnectionFactory;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.platform.Log;

/**
 * Looks up the application's JMS connection factory: the one that {@link #SETTING} names, or else
 * the one that the application refers to as {@code jms/justonce}.
 */
public final class ConnectionFactoryLookup {

  public static final String SETTING = "justonce.messages.connection-factory";

  /** Names another factory for sending, which must allow local transactions. */
  static final String TRANSACTED_SETTING = "justonce.outbox.transacted-factory";

  private static final String MODULE_JNDI_NAME = "java:comp/env/jms/justonce";

  /** The fallback for an EAR, where the thread that sends events belongs to no module. */
  private static final String APPLICATION_JNDI_NAME = "java:app/env/jms/justonce";

  private static final Log LOG = Log.of(ConnectionFactoryLookup.class);

  private ConnectionFactoryLookup() {}

  /**
   * Returns the factory.
   *
   * @throws IllegalStateException if there is none; its text says what to set
   */
  public static ConnectionFactory lookUp() {
    return setting(SETTING)
        .map(name -> named(SETTING, name))
        .orElseGet(() -> (ConnectionFactory) reference().orElseThrow(() -> missing()));
  }

  /** Whether the application names a factory for sending. Works on a server without JMS. */
  public static boolean isConfigured() {
    return setting(SETTING).isPresent()
        || setting(TRANSACTED_SETTING).isPresent()
        || reference().isPresent();
  }

  /** The error for an application that names no factory. */
  public static IllegalStateException missing() {
    return new IllegalStateException(
        "Justonce has no JMS connection factory. Set %s to the JNDI name of yours."
            .formatted(SETTING));
  }

  static ConnectionFactory named(String setting, String name) {
    try {
      return InitialContext.<ConnectionFactory>doLookup(name);
    } catch (NamingException | ClassCastException e) {
      throw new IllegalStateException(
          "%s is '%s', but the server has no connection factory of that name"
              .formatted(setting, name),
          e);
    }
  }

  static Optional<String> setting(String name) {
    return ConfigProvider.getConfig().getOptionalValue(name, String.class);
  }

  private static Optional<Object> reference() {
    return bound(MODULE_JNDI_NAME).or(() -> bound(APPLICATION_JNDI_NAME));
  }

  private static Optional<Object> bound(String name) {
    try {
      return Optional.ofNullable(InitialContext.doLookup(name));
    } catch (NamingException e) {
      LOG.trace(name + " cannot be looked up", e);
      return Optional.empty();
    }
  }
}
