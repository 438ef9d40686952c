package org.justonce.order.plan;

/** What the execution of a {@link Plan} returns. */
public interface PlanResult {

  /** Whether the command has taken effect now; false for a rejection and for a repeat. */
  boolean tookEffect();
}
