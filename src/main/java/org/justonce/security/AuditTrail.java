package org.justonce.security;

import java.util.function.Predicate;
import java.util.function.Supplier;

/** The audit log, for those who only write to it. */
public interface AuditTrail {
  /**
   * Does the work, and notes it under the {@link CurrentCaller} if that is an operator.
   *
   * <p>Transaction: required; both are in it.
   *
   * @param reason null when none was asked for
   * @param hasChanged whether the result is worth an entry
   */
  <T> T noting(
      AuditAction action, String target, String reason, Supplier<T> work, Predicate<T> hasChanged);

  /** Notes what the {@link CurrentCaller} does. Transaction: required. */
  void note(AuditAction action, String target, String reason);

  /**
   * Notes a decision about money, whoever makes it. Transaction: required.
   *
   * @param actor whose decision it is; the {@link CurrentCaller} may have approved it
   */
  void noteMoney(
      String actor, AuditAction action, String target, String reason, AuditedMoney money);

  /**
   * Notes a login, its failure, or a logout. Transaction: a new one.
   *
   * @param client null when it is not known who has tried
   */
  void noteSession(AuditAction action, ApiClient client, String address, String reason);
}
