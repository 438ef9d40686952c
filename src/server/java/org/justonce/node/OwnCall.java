package org.justonce.node;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.Dependent;
import java.util.Optional;

/**
 * Runs work in an EJB call of its own. The container fails a call that has lost a connection during
 * a transaction, even if a retry on another connection has succeeded since. With this bean only the
 * inner call fails, and not the startup bean that retries.
 *
 * <p>Transaction: the work's own.
 */
@Dependent
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class OwnCall {

  /**
   * Does the work.
   *
   * @return what it has thrown; empty when it is done
   * @throws jakarta.ejb.EJBException when a connection was lost that it had used
   */
  public Optional<RuntimeException> failureOf(Runnable work) {
    try {
      work.run();
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(e);
    }
  }
}
