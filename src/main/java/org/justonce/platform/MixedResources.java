package org.justonce.platform;

import jakarta.transaction.Transaction;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Finds a resource without XA beside another one in the calling thread's transaction. By default
 * the servers commit such a pair one after the other, so that a crash in between keeps the record
 * of an effect and loses the effect.
 *
 * <p>By reflection: Jakarta Transactions has no way to ask.
 */
public final class MixedResources {

  private static final Log LOG = Log.of(MixedResources.class);

  private static final String REMEDY =
      "Rolled back: the transaction has a second resource, such as JMS, and not all are XA. Make the data source XA, or send through the Outbox.";

  private interface Counter {
    int count() throws ReflectiveOperationException;
  }

  private static volatile Counter counter = ofThisServer();

  private MixedResources() {}

  /** The resources of the transaction; 0 if all are XA. Transaction: mandatory. */
  public static int count() {
    try {
      return counter.count();
    } catch (ReflectiveOperationException | ClassCastException e) {
      counter = blind();
      LOG.trace("Cannot read the transaction", e);
      return 0;
    }
  }

  /**
   * Passes for a single resource, too.
   *
   * @throws SetupException which is logged; the transaction must be rolled back
   */
  public static void requireNoMoreThan(int permitted) {
    if (count() > Math.max(1, permitted)) {
      LOG.warn(REMEDY);
      throw new SetupException(REMEDY);
    }
  }

  private static Counter ofThisServer() {
    try {
      Object manager =
          Class.forName("com.ibm.tx.jta.TransactionManagerFactory")
              .getMethod("getTransactionManager")
              .invoke(null);
      return in(manager, MixedResources::onLiberty);
    } catch (ReflectiveOperationException e) {
      return named("java:jboss/TransactionManager")
          .map(manager -> in(manager, MixedResources::onWildFly))
          .or(
              () ->
                  named("java:appserver/TransactionManager")
                      .map(manager -> in(manager, MixedResources::onPayara)))
          .orElseGet(MixedResources::blind);
    }
  }

  private interface Server {
    int count(Object transaction) throws ReflectiveOperationException;
  }

  private static Counter in(Object manager, Server server) {
    return () -> {
      Object transaction = call(manager, "getTransaction");
      return transaction == null ? 0 : server.count(transaction);
    };
  }

  private static Optional<Object> named(String name) {
    try {
      return Optional.ofNullable(InitialContext.doLookup(name));
    } catch (NamingException e) {
      return Optional.empty();
    }
  }

  private static Counter blind() {
    LOG.warn(
        "Justonce cannot see the resources of a transaction on this server. If an effect uses JMS or a second database, all must be XA");
    return () -> 0;
  }

  private static int onLiberty(Object transaction) throws ReflectiveOperationException {
    return among(
        (Collection<?>) call(call(transaction, "getResources"), "getResourceObjects"),
        "OnePhaseResourceImpl");
  }

  /** A commit-markable data source has another class, and is safe. */
  private static int onWildFly(Object transaction) throws ReflectiveOperationException {
    Object narayana =
        transaction
            .getClass()
            .getMethod("getProviderInterface", Class.class)
            .invoke(transaction, Transaction.class);
    return among(((Map<?, ?>) call(narayana, "getResources")).keySet(), "LocalXAResource");
  }

  private static int onPayara(Object transaction) throws ReflectiveOperationException {
    if (!transaction.getClass().getSimpleName().equals("JavaEETransactionImpl")
        || call(transaction, "getNonXAResource") == null) {
      return 0;
    }
    return (Boolean) call(transaction, "isLocalTx") ? 1 : 2;
  }

  private static int among(Collection<?> resources, String withoutXa) {
    return resources.stream().anyMatch(one -> one.getClass().getSimpleName().startsWith(withoutXa))
        ? resources.size()
        : 0;
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }
}
