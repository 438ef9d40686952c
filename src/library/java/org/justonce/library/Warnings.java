package org.justonce.library;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.platform.Log;

/** Tells an application's developers about their code, with each text once after each start. */
final class Warnings {

  private static final Log LOG = Log.of(Warnings.class);
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private Warnings() {}

  /** The text is kept in memory, so it must name only code, and no data of a request. */
  static void once(String text) {
    if (LOGGED.add(text)) {
      LOG.warn(text);
    }
  }

  /** Begins the text with the name of the operation. */
  static void once(Method operation, String text) {
    once("%s.%s %s".formatted(operation.getDeclaringClass().getName(), operation.getName(), text));
  }
}
