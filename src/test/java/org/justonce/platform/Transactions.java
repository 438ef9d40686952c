package org.justonce.platform;

import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;

import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Event;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.InvocationHandlerAdapter;

/**
 * Simulates container-managed transactions without a server. Each thread has its own transaction on
 * the {@link TestDatabase}, and bean proxies honour the transaction annotations.
 */
public final class Transactions {

  private record ThreadTransaction(EntityManager entityManager, FakeTransactionRegistry registry) {}

  private static final ThreadLocal<ThreadTransaction> CURRENT = new ThreadLocal<>();

  /** Delegates to the entity manager of the calling thread's transaction. */
  public final EntityManager entityManager =
      threadBound(EntityManager.class, ThreadTransaction::entityManager);

  /** Delegates to the registry of the calling thread's transaction. */
  public final TransactionSynchronizationRegistry registry =
      threadBound(TransactionSynchronizationRegistry.class, ThreadTransaction::registry);

  public final Database database = new Database(entityManager);

  public final PostponedChanges postponedChanges = new PostponedChanges(registry, database);

  /** The methods of managed beans that have been called, as {@code Class.method}. */
  public final Set<String> calledMethods = ConcurrentHashMap.newKeySet();

  private final TestDatabase testDatabase;

  public Transactions(TestDatabase testDatabase) {
    this.testDatabase = testDatabase;
  }

  /** Whether the calling thread is in a transaction. */
  public static boolean isActive() {
    return CURRENT.get() != null;
  }

  /** Does the work in a new transaction, which is rolled back if it throws. */
  public <T> T commit(Supplier<T> work) {
    ThreadTransaction suspended = CURRENT.get();
    FakeTransactionRegistry transaction = new FakeTransactionRegistry();
    int outcome = Status.STATUS_ROLLEDBACK;
    try {
      T result =
          testDatabase.commit(
              entities -> {
                CURRENT.set(new ThreadTransaction(entities, transaction));
                return work.get();
              });
      outcome = Status.STATUS_COMMITTED;
      return result;
    } finally {
      CURRENT.set(suspended);
      transaction.end(outcome);
    }
  }

  /** Wraps the bean in a proxy that honours {@link Transactional} and {@link Stateless}. */
  public <T> T proxyOf(Class<T> type, T bean) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          calledMethods.add(type.getSimpleName() + "." + method.getName());
          return needsNewTransaction(method)
              ? commit(() -> invoke(bean, method, arguments))
              : invoke(bean, method, arguments);
        };
    try {
      return new ByteBuddy()
          .subclass(type)
          .method(isDeclaredBy(type))
          .intercept(InvocationHandlerAdapter.of(handler))
          .make()
          .load(
              type.getClassLoader(),
              ClassLoadingStrategy.UsingLookup.of(
                  MethodHandles.privateLookupIn(type, MethodHandles.lookup())))
          .getLoaded()
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(type + " cannot have a proxy", e);
    }
  }

  /** Returns a CDI event source that discards all events. */
  @SuppressWarnings("unchecked") // The proxy ignores the events, so their type does not matter.
  public static <T> Event<T> noOpEvent() {
    return (Event<T>) Proxies.of(Event.class, (proxy, method, arguments) -> null);
  }

  private static boolean needsNewTransaction(Method method) {
    Class<?> owner = method.getDeclaringClass();
    TxType type =
        Optional.ofNullable(method.getAnnotation(Transactional.class))
            .or(() -> Optional.ofNullable(owner.getAnnotation(Transactional.class)))
            .map(Transactional::value)
            .orElse(owner.isAnnotationPresent(Stateless.class) ? TxType.REQUIRED : TxType.SUPPORTS);
    return type == TxType.REQUIRES_NEW || (type == TxType.REQUIRED && !isActive());
  }

  private static <T> T threadBound(Class<T> type, Function<ThreadTransaction, T> delegate) {
    return Proxies.of(
        type,
        (proxy, method, arguments) ->
            invoke(
                delegate.apply(Objects.requireNonNull(CURRENT.get(), "no transaction")),
                method,
                arguments));
  }

  private static Object invoke(Object target, Method method, Object[] arguments) {
    try {
      method.setAccessible(true);
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
    }
  }
}
