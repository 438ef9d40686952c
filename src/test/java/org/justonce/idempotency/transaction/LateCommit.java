package org.justonce.idempotency.transaction;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import jakarta.servlet.ServletException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.claim.IdempotencyStore;

/**
 * Leaves a completed request uncommitted until its response is sent; see {@link LateCommitFilter}.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
public class LateCommit extends NodeServices {

  private static final Set<String> ENDS_OF_A_TRANSACTION = Set.of("commit", "rollback");
  private static final ThreadLocal<Boolean> COMPLETED = ThreadLocal.withInitial(() -> false);

  private UserTransaction realTransaction;

  @PostConstruct
  void deferCommits() {
    realTransaction = transaction;
    transaction =
        proxy(
            UserTransaction.class,
            (proxy, method, arguments) ->
                COMPLETED.get() && ENDS_OF_A_TRANSACTION.contains(method.getName())
                    ? null
                    : call(realTransaction, method, arguments));
    IdempotencyStore realStore = store;
    store =
        proxy(
            IdempotencyStore.class,
            (proxy, method, arguments) -> {
              Object result = call(realStore, method, arguments);
              if (method.getName().equals("complete")) {
                COMPLETED.set((Boolean) result);
              }
              return result;
            });
  }

  /** Commits what this thread has completed, if anything. */
  void commit() throws ServletException {
    try {
      if (COMPLETED.get()) {
        realTransaction.commit();
      }
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException e) {
      throw new ServletException(e);
    } finally {
      COMPLETED.remove();
    }
  }

  /** The archive of the chaos test has no fixtures, so this cannot use {@code Proxies}. */
  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(LateCommit.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
