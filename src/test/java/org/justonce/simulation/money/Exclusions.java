package org.justonce.simulation.money;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.justonce.simulation.money.Dimensions.Approving;
import org.justonce.simulation.money.Dimensions.BankChannel;
import org.justonce.simulation.money.Dimensions.Extent;
import org.justonce.simulation.money.Dimensions.Feed;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.Incident;
import org.justonce.simulation.money.Dimensions.Mistake;
import org.justonce.simulation.money.Dimensions.PaymentFields;
import org.justonce.simulation.money.Dimensions.Payout;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.simulation.money.Dimensions.Reporters;
import org.justonce.simulation.money.Dimensions.Restore;
import org.justonce.simulation.money.Dimensions.ReversalFields;
import org.justonce.simulation.money.Dimensions.Rework;
import org.justonce.simulation.money.Dimensions.SecondIncident;
import org.justonce.simulation.money.Dimensions.Timing;
import org.justonce.simulation.money.Truth.Purpose;

/** The pairs of values that cannot occur in one history, or of which one would have no effect. */
final class Exclusions {
  private Exclusions() {}

  static boolean allow(Enum<?> value, List<Enum<?>> others) {
    return others.stream().noneMatch(other -> excludes(value, other) || excludes(other, value));
  }

  private static boolean excludes(Enum<?> value, Enum<?> other) {
    if (value instanceof Funds funds) {
      return fundsExclude(funds, other);
    }
    if (value instanceof Reporters reporters) {
      return reportersExclude(reporters, other);
    }
    if (value instanceof Incident incident) {
      return incidentExcludes(incident, other);
    }
    if (variesAny(value, Set.of(Feed.class))) {
      // An operator can merge two reports only if the first pays one order with all of its money.
      return (other instanceof Funds funds
              && !funds.shares().keySet().equals(Set.of(Purpose.ORDER_A)))
          || (other instanceof Reporters reporters && !reporters.includes(Reporters.PROVIDER))
          || other.equals(Incident.REFUND_THERE_MARKED);
    }
    if (value.equals(Rework.NO_REWORK)) {
      return variesAny(other, Set.of(BankChannel.class));
    }
    if (value.equals(Protocol.STRIPE)) {
      return variesAny(other, Set.of(PaymentFields.class, ReversalFields.class))
          || other.equals(Funds.HOLD_CAPTURED_UNDER_NEW_REFERENCE);
    }
    if (value.equals(Restore.REFUND_AND_ITS_KEY_LOST)) {
      // Only a lookup can find the lost refund, so the manual forbids a new key without lookups.
      return Set.of(
              Protocol.GENERIC_WITHOUT_LOOKUPS,
              Timing.BEFORE_ANY_REPORT,
              Funds.PAID_TWICE,
              Funds.HOLD_LAPSED)
          .contains(other);
    }
    return (value.equals(Mistake.CUSTOMER_NAMES_WRONG_ORDER) || value.equals(Restore.ORDERS_LOST))
        && variesAny(other, Set.of(PaymentFields.class));
  }

  /**
   * A hold comes from a payment page, which knows its order. A lapsed one has nothing to reverse.
   */
  private static boolean fundsExclude(Funds funds, Enum<?> other) {
    boolean needsMoney =
        (other instanceof Incident incident && incident.isReversal())
            || (other instanceof SecondIncident second && second.incident.isReversal())
            || Set.of(
                    SecondIncident.THEN_UNDONE,
                    Mistake.OPERATOR_MISALLOCATES,
                    Payout.OPERATOR_REFUNDS)
                .contains(other)
            || variesAny(other, Set.of(Extent.class, ReversalFields.class));
    boolean needsTransfer =
        variesAny(other, Set.of(PaymentFields.class))
            || Set.of(
                    Mistake.CUSTOMER_NAMES_WRONG_ORDER,
                    Restore.ORDERS_LOST,
                    Restore.REPORTS_AND_INCIDENT_LOST)
                .contains(other);
    if (funds.isAcceptedExcess()) {
      // Correcting a mistake would leave the excess waiting, which is the plain overpayment.
      return variesAny(other, Set.of(Mistake.class));
    }
    return (funds == Funds.HOLD_LAPSED && needsMoney) || (funds.isHold() && needsTransfer);
  }

  private static boolean reportersExclude(Reporters reporters, Enum<?> other) {
    if (other instanceof Mistake mistake && mistake.isInClaim()) {
      return reporters == Reporters.PROVIDER;
    }
    if (other.equals(Approving.CLAIM_APPROVED_LATE)) {
      return !reporters.includes(Reporters.OPERATOR);
    }
    // A claim is about one order's money, so only a provider can report a hold or a remainder.
    boolean needsProvider =
        (other instanceof Funds funds
                && (funds.isHold() || !funds.shares().keySet().equals(Set.of(Purpose.ORDER_A))))
            || variesAny(other, Set.of(PaymentFields.class))
            || Set.of(
                    Protocol.STRIPE,
                    Incident.REFUND_THERE_MARKED,
                    Mistake.CUSTOMER_NAMES_WRONG_ORDER)
                .contains(other);
    return needsProvider && !reporters.includes(Reporters.PROVIDER);
  }

  private static boolean incidentExcludes(Incident incident, Enum<?> other) {
    if (other.equals(Restore.REFUND_AND_ITS_KEY_LOST)) {
      return incident != Incident.REFUND_HERE;
    }
    if (other.equals(SecondIncident.THEN_UNDONE)) {
      return !EnumSet.of(
              Incident.REFUND_HERE,
              Incident.REFUND_THERE,
              Incident.REFUND_THERE_REPEATED,
              Incident.REFUND_THERE_MARKED,
              Incident.DISPUTE_PARTLY_LOST,
              Incident.DISPUTE_OPEN,
              Incident.DISPUTE_LOST)
          .contains(incident);
    }
    return switch (incident) {
      case NO_INCIDENT ->
          variesAny(other, Set.of(Extent.class, ReversalFields.class, Timing.class))
              || other.equals(Restore.INCIDENT_LOST);
      case CANCELLATION -> variesAny(other, Set.of(Extent.class, ReversalFields.class));
      case REFUND_HERE, REFUND_HERE_FAILS_LATE -> other.equals(Timing.BEFORE_ANY_REPORT);
      case REFUND_THERE_MARKED ->
          variesAny(other, Set.of(Extent.class, Timing.class))
              || (other instanceof Funds funds && !funds.shares().containsKey(Purpose.NO_ORDER));
      default -> false;
    };
  }

  /** Whether the value belongs to one of the dimensions, and is not its plainest. */
  private static boolean variesAny(Enum<?> value, Set<Class<?>> dimensions) {
    return dimensions.contains(value.getDeclaringClass()) && !Scenario.PLAINEST.has(value);
  }
}
