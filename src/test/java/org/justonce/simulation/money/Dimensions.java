package org.justonce.simulation.money;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.justonce.simulation.money.Truth.Purpose;

/**
 * The ways in which the histories of a payment differ. A {@link Scenario} has one value of each
 * enum. The first value is the plainest, and no two values have the same name.
 */
final class Dimensions {
  static final List<List<Enum<?>>> ALL =
      List.of(
          List.of(Funds.values()),
          List.of(Reporters.values()),
          List.of(Incident.values()),
          List.of(Mistake.values()),
          List.of(Protocol.values()),
          List.of(PaymentFields.values()),
          List.of(ReversalFields.values()),
          List.of(Extent.values()),
          List.of(Timing.values()),
          List.of(Network.values()),
          List.of(Restore.values()),
          List.of(SecondIncident.values()),
          List.of(Tenants.values()),
          List.of(Approving.values()),
          List.of(Debt.values()),
          List.of(Appeal.values()),
          List.of(Feed.values()),
          List.of(Payout.values()),
          List.of(Errand.values()),
          List.of(BankFeed.values()),
          List.of(Day.values()),
          List.of(Rework.values()),
          List.of(BankChannel.values()));

  private Dimensions() {}

  /** What the customer's money is. Order A costs 100.00, and order B 50.00. */
  enum Funds {
    WHOLE(10_000, 0, 0),
    /** A part of an order that allows partial payments. */
    INSTALMENT(6000, 0, 0),
    /** A part of an order that allows no partial payments. */
    UNDERPAYMENT(9500, 0, 0),
    OVERPAYMENT(10_000, 0, 2000),
    /** An operator applies all of it to the order, and accepts the difference. */
    OVERPAYMENT_ACCEPTED(12_000, 0, 0),
    /** The same for an instalment, after an earlier one of 50.00. */
    SECOND_INSTALMENT_OVERPAYS(7000, 0, 0),
    SPLIT(10_000, 5000, 0),
    /** Equal shares, so that a refund of one is also all that is left of the transfer. */
    SPLIT_IN_HALVES(5000, 5000, 0),
    SPLIT_WITH_REMAINDER(10_000, 5000, 2000),
    /** A second payment for an order that is already paid, which must stay unapplied. */
    PAID_TWICE(0, 0, 10_000),
    HOLD_CAPTURED(10_000, 0, 0),
    /** The captured money gets another reference than its hold had, as at PayPal. */
    HOLD_CAPTURED_UNDER_NEW_REFERENCE(10_000, 0, 0),
    HOLD_PARTLY_CAPTURED(6000, 0, 0),
    HOLD_LAPSED(0, 0, 0);

    private final long orderAMinor;
    private final long orderBMinor;
    private final long noOrderMinor;

    Funds(long orderAMinor, long orderBMinor, long noOrderMinor) {
      this.orderAMinor = orderAMinor;
      this.orderBMinor = orderBMinor;
      this.noOrderMinor = noOrderMinor;
    }

    /** What the customer means to pay for. */
    Map<Purpose, Long> shares() {
      Map<Purpose, Long> shares =
          new EnumMap<>(
              Map.of(
                  Purpose.ORDER_A,
                  orderAMinor,
                  Purpose.ORDER_B,
                  orderBMinor,
                  Purpose.NO_ORDER,
                  noOrderMinor));
      shares.values().removeIf(amount -> amount == 0);
      return shares;
    }

    boolean isHold() {
      return name().startsWith("HOLD_");
    }

    /** Whether no order can take the money unless an operator decides. */
    boolean needsOperator() {
      return this == UNDERPAYMENT || isAcceptedExcess() || shares().size() > 1;
    }

    boolean isAcceptedExcess() {
      return this == OVERPAYMENT_ACCEPTED || this == SECOND_INSTALMENT_OVERPAYS;
    }
  }

  /** Who reports the payment, and in which sequence. A shop's or operator's report is a claim. */
  enum Reporters {
    PROVIDER,
    SHOP,
    OPERATOR,
    SHOP_PROVIDER,
    PROVIDER_SHOP,
    OPERATOR_PROVIDER,
    PROVIDER_OPERATOR,
    SHOP_OPERATOR,
    OPERATOR_SHOP,
    PROVIDER_SHOP_OPERATOR,
    PROVIDER_OPERATOR_SHOP,
    SHOP_PROVIDER_OPERATOR,
    SHOP_OPERATOR_PROVIDER,
    OPERATOR_PROVIDER_SHOP,
    OPERATOR_SHOP_PROVIDER;

    /** The single reporters of which this value consists. */
    List<Reporters> sequence() {
      return Stream.of(name().split("_", -1)).map(Reporters::valueOf).toList();
    }

    boolean includes(Reporters reporter) {
      return sequence().contains(reporter);
    }
  }

  /** What happens to the money. "Here" is through Justonce, "there" in the provider's dashboard. */
  enum Incident {
    NO_INCIDENT,
    REFUND_HERE,
    REFUND_THERE,
    REFUND_HERE_FAILS_LATE,
    REFUND_THERE_FAILS_LATE,
    /** Staff repeat a failed refund, and the second is reported before the failure of the first. */
    REFUND_THERE_REPEATED,
    /** An operator marks unapplied money as refunded before the provider reports that refund. */
    REFUND_THERE_MARKED,
    DISPUTE_OPEN,
    DISPUTE_WON,
    DISPUTE_LOST,
    DISPUTE_PARTLY_LOST,
    CANCELLATION;

    boolean isRefundHere() {
      return this == REFUND_HERE || this == REFUND_HERE_FAILS_LATE;
    }

    boolean isDispute() {
      return name().startsWith("DISPUTE_");
    }

    boolean isReversal() {
      return this != NO_INCIDENT && this != CANCELLATION;
    }
  }

  /** Who errs, and how. Of several claims, only the first is wrong. */
  enum Mistake {
    NO_MISTAKE,
    CLAIM_TOO_HIGH,
    CLAIM_TOO_LOW,
    /** The claim has the reference of a bank statement, which the provider does not know. */
    CLAIM_UNDER_OTHER_REFERENCE,
    CLAIM_FOR_WRONG_ORDER,
    /** A further claim, for order C, has no money behind it. */
    CLAIM_WITHOUT_MONEY,
    CUSTOMER_NAMES_WRONG_ORDER,
    /** After right reports, an operator gives all or half of the money to order C. */
    OPERATOR_MISALLOCATES;

    boolean isInClaim() {
      return name().startsWith("CLAIM_");
    }
  }

  enum Protocol {
    GENERIC_WITH_LOOKUPS,
    GENERIC_WITHOUT_LOOKUPS,
    STRIPE
  }

  /** What the provider's report of the payment says about its order. */
  enum PaymentFields {
    NAMES_ORDER,
    NAMES_NO_ORDER,
    NAMES_UNKNOWN_ORDER
  }

  /** The optional fields in the webhooks of refunds and disputes. */
  enum ReversalFields {
    REFUND_ID_ONLY,
    ORDER_ID_ONLY,
    BOTH_IDS,
    NO_IDS;

    boolean hasOrderId() {
      return this == ORDER_ID_ONLY || this == BOTH_IDS;
    }

    boolean hasRefundId() {
      return this == REFUND_ID_ONLY || this == BOTH_IDS;
    }
  }

  /** How much is refunded or disputed. The last share is the remainder, if there is one. */
  enum Extent {
    PART_OF_FIRST_SHARE,
    FIRST_SHARE,
    LAST_SHARE,
    ALL_SHARES
  }

  /** When the incident happens. */
  enum Timing {
    AFTER_CORRECTIONS,
    AFTER_ALL_REPORTS,
    AFTER_FIRST_REPORT,
    BEFORE_ANY_REPORT
  }

  /** How the provider's webhooks and its responses to refunds and captures arrive. */
  enum Network {
    IN_SEQUENCE,
    REVERSED_AND_TWICE,
    WEBHOOK_BEFORE_RESPONSE,
    RESPONSE_LOST,
    PENDING_AT_FIRST
  }

  /** What a restore of the database loses. Everybody then repeats what they have sent since. */
  enum Restore {
    NO_RESTORE,
    /** The shop places the orders again, and the provider's reports name a lost id. */
    ORDERS_LOST,
    REPORTS_AND_INCIDENT_LOST,
    INCIDENT_LOST,
    /** The shop repeats its lost refund under another idempotency key. */
    REFUND_AND_ITS_KEY_LOST
  }

  /** What happens to the same payment once the books are right after the first incident. */
  enum SecondIncident {
    NO_SECOND_INCIDENT(Incident.NO_INCIDENT, Extent.ALL_SHARES),
    THEN_PART_REFUNDED_HERE(Incident.REFUND_HERE, Extent.PART_OF_FIRST_SHARE),
    THEN_PART_REFUNDED_THERE(Incident.REFUND_THERE, Extent.PART_OF_FIRST_SHARE),
    THEN_ALL_REFUNDED_THERE(Incident.REFUND_THERE, Extent.ALL_SHARES),
    THEN_ALL_CHARGED_BACK(Incident.DISPUTE_LOST, Extent.ALL_SHARES),
    /** The refund fails, or the dispute is won, only after the operator has booked it. */
    THEN_UNDONE(Incident.NO_INCIDENT, Extent.ALL_SHARES),
    THEN_CANCELLED(Incident.CANCELLATION, Extent.ALL_SHARES);

    final Incident incident;
    final Extent extent;

    SecondIncident(Incident incident, Extent extent) {
      this.incident = incident;
      this.extent = extent;
    }
  }

  /** Whether orders B and C belong to another tenant than order A. */
  enum Tenants {
    ONE_TENANT,
    TWO_TENANTS
  }

  /** Whether operators' commands need a second person's approval. */
  enum Approving {
    NO_APPROVALS,
    APPROVED_AT_ONCE,
    /** The operator's claim is approved only after all other reports. */
    CLAIM_APPROVED_LATE
  }

  /** Whether a lost dispute is won after all, when its debt is already paid or written off. */
  enum Appeal {
    NO_APPEAL,
    APPEAL_WON
  }

  /**
   * Whether a second provider, such as a bank, repeats the payment, its refunds and its disputes.
   */
  enum Feed {
    NO_FEED,
    FEED_REPEATS_REPORTS,
    /** After the merge, the feed also reports a refund as pending, and then as failed. */
    FEED_BEGINS_REFUND
  }

  /** Who refunds what is left of the payment in the end. */
  enum Payout {
    SHOP_REFUNDS,
    /** The operator takes the payment off its orders first, so that its refunds have no order. */
    OPERATOR_REFUNDS
  }

  /** What staff do without Justonce once the books are right. The operator must then enter it. */
  enum Errand {
    NO_ERRAND,
    REFUND_BY_BANK,
    /** The provider rejects the shop's refund, so staff send the money by bank. */
    REJECTED_REFUND_BY_BANK,
    BANK_REFUND_MISTYPED,
    BANK_REFUND_ON_WRONG_PAYMENT,
    BANK_REFUND_RETURNED,
    /** The operator records two refunds, which the bank has sent as one transfer. */
    TWO_REFUNDS_IN_ONE_TRANSFER,
    RECORDED_REFUND_NEVER_SENT,
    /** Staff refund at the payment's provider, and the operator records that under a wrong id. */
    DASHBOARD_REFUND_MISTYPED,
    /** The customer pays again, and support refunds the order's own payment instead. */
    WRONG_PAYMENT_REFUNDED,
    PAYMENT_FROM_BEFORE_REFUNDED,
    TRANSFER_FOR_TWO_INVOICES,
    TRANSFER_FOR_TWO_INVOICES_MISTYPED
  }

  /** When the house bank reports what staff have done there. */
  enum BankFeed {
    BANK_IS_SILENT,
    BANK_REPORTS_FIRST,
    BANK_REPORTS_LATER
  }

  /** What an operator does with a further transfer, which the house bank reports in any case. */
  enum Rework {
    NO_REWORK,
    /** The transfer is recorded and split. Its shares are dismissed before the bank reports it. */
    ALL_SHARES_DISMISSED,
    ONE_SHARE_DISMISSED,
    /** It is recorded, perhaps wrongly. Random commands come before and after the bank's report. */
    RANDOM_COMMANDS,
    /** It is refunded in part, and then split whole. The refund fails in the end. */
    SPLIT_AFTER_REFUND
  }

  /** How the house bank's report of that transfer arrives. */
  enum BankChannel {
    BY_WEBHOOK,
    BY_MESSAGE,
    BY_LOOKUP
  }

  /** When the payment and the errand's money have moved. Everything is reported on 1 January. */
  enum Day {
    TODAY,
    LAST_MONTH
  }

  /** What becomes of the amount that a customer still owes in the end. */
  enum Debt {
    TRANSFERRED,
    MARKED_AS_PAID,
    WRITTEN_OFF,
    WRITTEN_OFF_THEN_TRANSFERRED,
    /** An open order ends as uncollectable, even if a part of it is paid. */
    UNCOLLECTABLE;

    boolean isWrittenOff() {
      return this != TRANSFERRED && this != MARKED_AS_PAID;
    }

    boolean isCollected() {
      return this != WRITTEN_OFF && this != UNCOLLECTABLE;
    }
  }
}
