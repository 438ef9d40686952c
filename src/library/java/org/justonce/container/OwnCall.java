package org.justonce.container;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.Dependent;
import java.util.Optional;

/**
 * Work in a call of the container's own. A connection that is lost in the middle of a transaction
 * makes the call fail that has used it, also when the work itself was done by another one since.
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
