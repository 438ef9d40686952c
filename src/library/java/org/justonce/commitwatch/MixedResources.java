package org.justonce.commitwatch;

import jakarta.transaction.Transaction;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.container.SetupException;
import org.justonce.platform.Log;

/**
 * Detects a transaction that has a non-XA resource and a second resource. By default, servers
 * commit the two one after the other, so a crash in between can commit the idempotency record but
 * lose the work that it records.
 *
 * <p>Uses reflection, because Jakarta Transactions has no API that lists the resources.
 */
public final class MixedResources {

  private static final Log LOG = Log.of(MixedResources.class);

  private static final String ERROR_MESSAGE =
      "Rolled back: the transaction has a second resource, such as JMS, and not all are XA. Make the data source XA, or send through the Outbox.";

  private record Resources(int count, boolean includeNonXa) {
    /** Where the server does not tell. */
    static final Resources UNKNOWN = new Resources(1, false);
  }

  private interface ResourceCounter {
    Resources count() throws ReflectiveOperationException;
  }

  private static volatile ResourceCounter counter = detectCounter();

  private MixedResources() {}

  /** The number of resources in the transaction; 0 if all are XA. Transaction: mandatory. */
  public static int count() {
    Resources resources = resources();
    return resources.includeNonXa() ? resources.count() : 0;
  }

  /** The number of resources, XA or not; 1 if the server does not tell. Transaction: mandatory. */
  public static int countAll() {
    return resources().count();
  }

  private static Resources resources() {
    try {
      return counter.count();
    } catch (ReflectiveOperationException | ClassCastException e) {
      counter = unsupportedServer();
      LOG.trace("Cannot read the transaction", e);
      return Resources.UNKNOWN;
    }
  }

  /**
   * Checks that {@link #count} is within the limit. A single resource is always permitted.
   *
   * @throws SetupException when it is not; this is logged, and the transaction must be rolled back
   */
  public static void requireNoMoreThan(int permitted) {
    if (count() > Math.max(1, permitted)) {
      LOG.warn(ERROR_MESSAGE);
      throw new SetupException(ERROR_MESSAGE);
    }
  }

  private static ResourceCounter detectCounter() {
    try {
      Object manager =
          Class.forName("com.ibm.tx.jta.TransactionManagerFactory")
              .getMethod("getTransactionManager")
              .invoke(null);
      return counterFor(manager, MixedResources::countOnLiberty);
    } catch (ReflectiveOperationException e) {
      return lookup("java:jboss/TransactionManager")
          .map(manager -> counterFor(manager, MixedResources::countOnWildFly))
          .or(
              () ->
                  lookup("java:appserver/TransactionManager")
                      .map(manager -> counterFor(manager, MixedResources::countOnPayara)))
          .orElseGet(MixedResources::unsupportedServer);
    }
  }

  private interface TransactionInspector {
    Resources count(Object transaction) throws ReflectiveOperationException;
  }

  private static ResourceCounter counterFor(Object manager, TransactionInspector inspector) {
    return () -> {
      Object transaction = call(manager, "getTransaction");
      return transaction == null ? new Resources(0, false) : inspector.count(transaction);
    };
  }

  private static Optional<Object> lookup(String name) {
    try {
      return Optional.ofNullable(InitialContext.doLookup(name));
    } catch (NamingException e) {
      return Optional.empty();
    }
  }

  private static ResourceCounter unsupportedServer() {
    LOG.warn(
        "Justonce cannot see the resources of a transaction on this server. If an effect uses JMS or a second database, all must be XA");
    return () -> Resources.UNKNOWN;
  }

  private static Resources countOnLiberty(Object transaction) throws ReflectiveOperationException {
    return describe(
        (Collection<?>) call(call(transaction, "getResources"), "getResourceObjects"),
        "OnePhaseResourceImpl");
  }

  /** WildFly's commit-markable data sources are crash-safe, and their class is not matched here. */
  private static Resources countOnWildFly(Object transaction) throws ReflectiveOperationException {
    Object narayana =
        transaction
            .getClass()
            .getMethod("getProviderInterface", Class.class)
            .invoke(transaction, Transaction.class);
    return describe(((Map<?, ?>) call(narayana, "getResources")).keySet(), "LocalXAResource");
  }

  private static Resources countOnPayara(Object transaction) throws ReflectiveOperationException {
    if (!transaction.getClass().getSimpleName().equals("JavaEETransactionImpl")
        || call(transaction, "getNonXAResource") == null) {
      return Resources.UNKNOWN;
    }
    return new Resources((Boolean) call(transaction, "isLocalTx") ? 1 : 2, true);
  }

  private static Resources describe(Collection<?> resources, String nonXaClassPrefix) {
    return new Resources(
        resources.size(),
        resources.stream()
            .anyMatch(
                resource -> resource.getClass().getSimpleName().startsWith(nonXaClassPrefix)));
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }
}
