package org.justonce.platform;

import java.lang.reflect.Method;
import java.util.Optional;

/**
 * Payara's note on whether the calling thread may use {@code UserTransaction}. Its interceptor for
 * {@code @Transactional} keeps the caller's note in a field that all calls of a bean share, so a
 * call can end with the prohibition of another.
 */
final class PayaraInvocation {

  /** Puts a note back. */
  interface Note {
    void restore() throws ReflectiveOperationException;
  }

  private static final Note NONE = () -> {};
  private static final Optional<PayaraInvocation> OF_THIS_SERVER = find();

  private final Object invocations;
  private final Method current;
  private final Method read;
  private final Method write;

  private PayaraInvocation(Class<?> globals) throws ReflectiveOperationException {
    Class<?> manager = Class.forName("org.glassfish.api.invocation.InvocationManager");
    Class<?> invocation = Class.forName("org.glassfish.api.invocation.ComponentInvocation");
    invocations = globals.getMethod("get", Class.class).invoke(null, manager);
    current = manager.getMethod("getCurrentInvocation");
    read = invocation.getMethod("getTransactionOperationsManager");
    write = invocation.getMethod("setTransactionOperationsManager", Object.class);
  }

  /** The note as it is now; on other servers there is none. */
  static Note note() throws ReflectiveOperationException {
    return OF_THIS_SERVER.isPresent() ? OF_THIS_SERVER.get().ofThisThread() : NONE;
  }

  private Note ofThisThread() throws ReflectiveOperationException {
    Object invocation = current.invoke(invocations);
    if (invocation == null) {
      return NONE;
    }
    Object note = read.invoke(invocation);
    return () -> write.invoke(invocation, note);
  }

  private static Optional<PayaraInvocation> find() {
    try {
      return Optional.of(new PayaraInvocation(Class.forName("org.glassfish.internal.api.Globals")));
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }
}
