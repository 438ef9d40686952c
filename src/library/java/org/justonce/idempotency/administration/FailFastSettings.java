package org.justonce.idempotency.administration;

import jakarta.persistence.PersistenceException;
import org.justonce.idempotency.FailFastMode;
import org.justonce.idempotency.FailFastSetting;

/** Where the {@link FailFastSetting} is kept. */
public interface FailFastSettings {

  /**
   * Reads the setting as it is committed.
   *
   * <p>Transaction: a new one.
   *
   * @throws RuntimeException when it cannot be read
   */
  FailFastSetting read();

  /**
   * Changes and commits something, as an operation would have to.
   *
   * <p>Transaction: a new one.
   *
   * @throws RuntimeException when the store does not take it
   */
  void proveWritable();

  /**
   * Sets the mode for all nodes; of rivals the last stands.
   *
   * <p>Transaction: required; the caller's, if it has one.
   *
   * @throws PersistenceException when the store does not take it
   */
  void change(FailFastMode mode, String reason, String changedBy);
}
