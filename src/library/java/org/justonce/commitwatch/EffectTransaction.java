package org.justonce.commitwatch;

import jakarta.transaction.Transactional;
import org.justonce.container.NodeSingleton;

/**
 * The transaction of an effect and its evidence: an inbox entry, or a stored result. The container
 * has to begin and commit it, because a listener with container-managed transactions may not use
 * {@code UserTransaction}.
 *
 * <p>The annotation cannot stand on the callers. They must check the commit after the annotated
 * method has returned, and Weld ignores the annotation when a bean calls a non-public method of its
 * own, even through its proxy.
 */
@NodeSingleton
public class EffectTransaction {

  /**
   * Runs the work, and commits on return. Whatever the work throws rolls the transaction back.
   *
   * <p>Transaction: required; a caller's transaction is left open and committable.
   *
   * @param guard on which the caller then calls {@link CommitGuard#requireCommitted}
   * @throws jakarta.persistence.RollbackException if the transaction is marked for rollback
   */
  @Transactional(Transactional.TxType.REQUIRED)
  public void runAndCommit(CommitGuard guard, Runnable work) {
    guard.watch();
    try {
      work.run();
    } catch (Throwable e) {
      // Containers commit after an undeclared checked exception, and may after an Error.
      guard.markForRollback();
      throw e;
    }
    guard.requireActive();
  }
}
