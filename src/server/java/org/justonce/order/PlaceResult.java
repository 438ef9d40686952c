package org.justonce.order;

import jakarta.json.JsonObject;
import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;

/** How placing an order ended. */
public sealed interface PlaceResult {

  /** The order is placed and its pieces are reserved. */
  record Placed(OrderView order) implements PlaceResult {}

  /** The order with this reference and content was placed before; nothing more was reserved. */
  record PlacedBefore(OrderView order) implements PlaceResult {}

  /**
   * Nothing was reserved.
   *
   * @param extensions the problem's fields that say which products are the reason
   */
  record Refused(Refusal refusal, JsonObject extensions) implements PlaceResult {

    /** {@link Problem} is a released record, so its type carries the extensions. */
    private record Extended(Description description, JsonObject bodyExtensions)
        implements ProblemType {}

    public Problem problem() {
      ProblemType type = refusal.problem();
      return Problem.of(
          extensions.isEmpty() ? type : new Extended(type.description(), extensions),
          refusal.detail());
    }
  }

  /** The command does not fit the catalogue; nothing was reserved. */
  record Invalid(List<FieldError> errors) implements PlaceResult {}
}
