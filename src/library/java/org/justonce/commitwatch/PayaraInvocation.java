package org.justonce.commitwatch;

import java.lang.reflect.Method;
import java.util.Optional;
import org.justonce.platform.Log;

/**
 * Saves and restores Payara's per-thread state that says whether {@code UserTransaction} may be
 * used. Payara's {@code @Transactional} interceptor saves that state in a field that all calls of a
 * bean share, so a call can end with the state of a concurrent call.
 */
final class PayaraInvocation {

  interface SavedState {
    void restore() throws ReflectiveOperationException;
  }

  private static final SavedState NO_OP = () -> {};
  private static final Optional<PayaraInvocation> INSTANCE = find();

  private final Object invocationManager;
  private final Method getInvocation;
  private final Method getState;
  private final Method setState;

  private PayaraInvocation(Class<?> globals) throws ReflectiveOperationException {
    Class<?> manager = Class.forName("org.glassfish.api.invocation.InvocationManager");
    Class<?> invocation = Class.forName("org.glassfish.api.invocation.ComponentInvocation");
    invocationManager = globals.getMethod("get", Class.class).invoke(null, manager);
    getInvocation = manager.getMethod("getCurrentInvocation");
    getState = invocation.getMethod("getTransactionOperationsManager");
    setState = invocation.getMethod("setTransactionOperationsManager", Object.class);
  }

  /** Saves the calling thread's state. On other servers, restoring it does nothing. */
  static SavedState saveState() throws ReflectiveOperationException {
    return INSTANCE.isPresent() ? INSTANCE.get().saveThreadState() : NO_OP;
  }

  private SavedState saveThreadState() throws ReflectiveOperationException {
    Object invocation = getInvocation.invoke(invocationManager);
    if (invocation == null) {
      return NO_OP;
    }
    Object state = getState.invoke(invocation);
    return () -> setState.invoke(invocation, state);
  }

  private static Optional<PayaraInvocation> find() {
    try {
      return Optional.of(new PayaraInvocation(Class.forName("org.glassfish.internal.api.Globals")));
    } catch (ReflectiveOperationException e) {
      if (System.getProperty("com.sun.aas.instanceRoot") != null) {
        Log.of(PayaraInvocation.class)
            .warn(
                "Justonce uses Payara's InvocationManager by reflection, and cannot reach it. Concurrent requests may fail",
                e);
      }
      return Optional.empty();
    }
  }
}
