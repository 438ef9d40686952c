package org.justonce.platform;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A fake synchronization registry for a single transaction, which the test ends itself. */
public final class FakeTransactionRegistry implements TransactionSynchronizationRegistry {

  private final Map<Object, Object> resources = new HashMap<>();
  private final List<Synchronization> listeners = new ArrayList<>();
  private int status = Status.STATUS_ACTIVE;

  /** Ends the transaction with this {@link Status}, and notifies the synchronizations. */
  public void end(int outcome) {
    status = outcome;
    listeners.forEach(listener -> listener.afterCompletion(outcome));
  }

  @Override
  public Object getTransactionKey() {
    return this;
  }

  @Override
  public void putResource(Object key, Object value) {
    resources.put(key, value);
  }

  @Override
  public Object getResource(Object key) {
    return resources.get(key);
  }

  @Override
  public void registerInterposedSynchronization(Synchronization listener) {
    if (status != Status.STATUS_ACTIVE) {
      throw new IllegalStateException("no transaction is active");
    }
    listeners.add(listener);
  }

  @Override
  public int getTransactionStatus() {
    return status;
  }

  @Override
  public void setRollbackOnly() {
    status = Status.STATUS_MARKED_ROLLBACK;
  }

  @Override
  public boolean getRollbackOnly() {
    return status == Status.STATUS_MARKED_ROLLBACK;
  }
}
