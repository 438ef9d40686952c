package org.justonce.order.plan;

import org.justonce.order.value.Refusal;

/** The result of a {@link Correction}. */
public sealed interface CorrectionResult {

  /** The books are as the operator asked; {@code isRepeat} if they were so before. */
  record Corrected(boolean isRepeat) implements CorrectionResult {}

  /** The correction was rejected, and nothing was changed. */
  record Refused(Refusal refusal) implements CorrectionResult, Refusal.Result {}
}
