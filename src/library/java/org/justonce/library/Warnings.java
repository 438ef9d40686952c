package org.justonce.library;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.platform.Log;

/** Logs warnings about the application's code. Each text is logged once per start. */
public final class Warnings {

  private static final Log LOG = Log.of(Warnings.class);
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private Warnings() {}

  /** The text is kept in memory, so it must name only code, and no data of a request. */
  static void logOnce(String text) {
    if (LOGGED.add(text)) {
      LOG.warn(text);
    }
  }

  /** Logs the text, prefixed with the class and name of the REST resource method. */
  public static void logOnce(Method operation, String text) {
    logOnce(
        "%s.%s %s".formatted(operation.getDeclaringClass().getName(), operation.getName(), text));
  }
}
