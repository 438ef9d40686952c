package org.justonce.admin.approval;

import org.justonce.business.Refusal;

/** Why a command that needs a {@link Confirmation} was neither executed nor stored. */
public sealed interface Unconfirmed permits PlanPreview, Unconfirmed.Rejected {

  /** There is nothing to confirm, because the command is rejected or has already taken effect. */
  record Rejected(Refusal refusal) implements Unconfirmed, Refusal.Result {}
}
