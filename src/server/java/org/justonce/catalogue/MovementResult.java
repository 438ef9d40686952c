package org.justonce.catalogue;

import org.justonce.platform.Problem;

/** The result of a {@link MoveStock} command. */
public sealed interface MovementResult {

  /** The stock was changed. */
  record Moved(StockMovement movement) implements MovementResult {}

  /** The same movement was recorded earlier, and was not applied again. */
  record AlreadyMoved(StockMovement movement) implements MovementResult {}

  /** Nothing was changed. */
  record Rejected(Problem problem) implements MovementResult {}
}
