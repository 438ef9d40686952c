package org.justonce.order;

import java.util.List;
import org.justonce.order.value.Refusal;

/**
 * How a command about a refund ended. A refund has a part for each payment whose money it takes.
 */
public sealed interface RefundResult {

  /** It is recorded, and its provider will be asked. */
  record Asked(List<Refund> parts) implements RefundResult {
    Asked(Refund refund) {
      this(List.of(refund));
    }
  }

  /** The same was done before, and nothing more now. */
  record DoneBefore(List<Refund> parts) implements RefundResult {
    DoneBefore(Refund refund) {
      this(List.of(refund));
    }
  }

  /** Nothing was changed. */
  record Refused(Refusal refusal) implements RefundResult {}
}
