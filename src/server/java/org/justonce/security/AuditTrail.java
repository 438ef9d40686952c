package org.justonce.security;

import java.util.function.Predicate;
import java.util.function.Supplier;

/** The write-only interface of the audit log. */
public interface AuditTrail {
  /**
   * Runs the work, and records it if the {@link CurrentCaller} is an operator.
   *
   * <p>Transaction: required; the work and the entry commit together.
   *
   * @param reason the operator's reason, or null
   * @param hasChanged tests whether the work changed anything; if not, no entry is written
   */
  <T> T runAndRecord(
      AuditAction action, String target, String reason, Supplier<T> work, Predicate<T> hasChanged);

  /** Records an action of the {@link CurrentCaller}. Transaction: required. */
  void record(AuditAction action, String target, String reason);

  /**
   * Records a decision about money, whoever made it. Transaction: required.
   *
   * @param actor the person who decided; the {@link CurrentCaller} may be the approver instead
   */
  void recordMoneyDecision(
      String actor, AuditAction action, String target, String reason, AuditedMoney money);

  /** Records a login attempt or logout. An unknown client is null. Transaction: a new one. */
  void recordSession(AuditAction action, ApiClient client, String ipAddress, String reason);
}
