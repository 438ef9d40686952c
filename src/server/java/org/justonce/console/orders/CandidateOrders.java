package org.justonce.console.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.order.query.OrderList;
import org.justonce.payment.AmountRule;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.text.StoredText;

/** Suggests orders to which an unapplied payment (money that pays no order) can be applied. */
@ApplicationScoped
public class CandidateOrders {

  /** The number of suggestions for which the payment page has buttons. */
  static final int MAX_CANDIDATES = 5;

  /** The maximum number of orders to read for one order reference. */
  static final int MAX_MATCHES = 1000;

  private static final int MAX_INVOICES_PER_STATE = 50;

  /** A shorter reference appears in a text by chance, for example as part of a date. */
  private static final int MIN_MENTIONED_LENGTH = 4;

  @Inject private OrderList orders;
  @Inject private ProviderTenants providerTenants;

  /**
   * A suggested order, which is awaiting payment, is owed money or has a write-off.
   *
   * @param isNamed whether the payment names this order, by its id or the shop's reference
   * @param isMentioned whether the order's reference appears in the payment's texts
   * @param differenceMinor what is left of the payment, minus the amount due; 0 for an allowed
   *     partial payment
   * @param offersPartPayment whether the operator may leave a shortfall due instead of accepting it
   */
  public record Candidate(
      OrderList.Row order,
      boolean isNamed,
      boolean isMentioned,
      long differenceMinor,
      boolean offersPartPayment) {}

  /**
   * Returns the proposed order, the orders that the payment names or mentions, and then the newest
   * orders that await its amount.
   *
   * @param payment a payment whose amount and currency are known
   * @param amount what is left of it after refunds and disputes, in minor units
   * @param proposedOrderId the id of the order from whose page the operator came; may be null
   */
  List<Candidate> findFor(PaymentView payment, long amount, String proposedOrderId) {
    String currency = payment.currency();
    List<OrderList.Row> matches = findByIdOrReference(payment.claimedOrderId());
    List<OrderList.Row> ofSameAmount =
        Stream.of(amount, payment.amountMinor())
            .distinct()
            .filter(minor -> minor > 0)
            .flatMap(
                minor -> orders.withAmountDue(minor, currency, MAX_INVOICES_PER_STATE).stream())
            .toList();
    List<OrderList.Row> mentioned =
        Stream.concat(ofSameAmount.stream(), findOpenInvoices(payment).stream())
            .filter(
                order ->
                    mentions(payment.claimedOrderId(), order.reference())
                        || mentions(payment.providerRef(), order.reference()))
            .toList();
    return Stream.of(findByIdOrReference(proposedOrderId), matches, mentioned, ofSameAmount)
        .flatMap(List::stream)
        .distinct()
        .filter(order -> order.receivable().isOpenFor(amount) && mayPay(payment, order))
        .limit(MAX_CANDIDATES)
        .map(
            order ->
                candidate(
                    order,
                    matches.contains(order),
                    mentioned.contains(order),
                    amount,
                    amount < payment.amountMinor()))
        .toList();
  }

  /** Whether a text such as "Invoice inv-17, thanks" has the whole reference in it. */
  static boolean mentions(String text, String reference) {
    return text != null
        && reference != null
        && reference.length() >= MIN_MENTIONED_LENGTH
        && Pattern.compile("(?iU)(?<!\\p{Alnum})" + Pattern.quote(reference) + "(?!\\p{Alnum})")
            .matcher(text)
            .find();
  }

  /**
   * Returns open invoices among which the payment can be split: the one that it names, the overdue
   * ones from the oldest, and then the newest that are owed money or await payment.
   */
  List<OrderList.Row> findOpenInvoices(PaymentView payment) {
    return Stream.of(
            findByIdOrReference(payment.claimedOrderId()),
            inState(OrderList.State.OVERDUE, Sort.OLDEST),
            inState(OrderList.State.OWED, Sort.NEWEST),
            inState(OrderList.State.INVENTORY_RESERVED, Sort.NEWEST))
        .flatMap(List::stream)
        .distinct()
        .filter(order -> order.receivable().isOpenFor(1) && order.balance().outstandingMinor() > 0)
        .filter(order -> mayPay(payment, order))
        .toList();
  }

  private List<OrderList.Row> inState(OrderList.State state, Sort sort) {
    return orders.inState(state, new Paging(sort, null, MAX_INVOICES_PER_STATE));
  }

  private boolean mayPay(PaymentView payment, OrderList.Row order) {
    return order.currency().equals(payment.currency())
        && providerTenants.rejectionFor(payment.provider(), order.tenant()).isEmpty();
  }

  private List<OrderList.Row> findByIdOrReference(String text) {
    List<OrderList.Row> matches =
        text == null || !StoredText.FORM.matcher(text).matches()
            ? List.of()
            : orders.findByIdOrReference(text, MAX_MATCHES);
    return isOfOneTenant(matches) ? matches : List.of();
  }

  /** Whether all matches belong to one tenant. Different tenants may use the same reference. */
  static boolean isOfOneTenant(List<OrderList.Row> matches) {
    return matches.stream().map(OrderList.Row::tenant).distinct().count() <= 1;
  }

  private static Candidate candidate(
      OrderList.Row order,
      boolean isNamed,
      boolean isMentioned,
      long amount,
      boolean isPartlyReversed) {
    if (!isPartlyReversed && order.receivable().fits(amount, AmountRule.MUST_FIT)) {
      return new Candidate(order, isNamed, isMentioned, 0, false);
    }
    long differenceMinor = order.balance().excessOf(amount);
    boolean offersPartPayment =
        differenceMinor < 0 && order.receivable().fits(amount, AmountRule.PART_PAYMENT);
    return new Candidate(order, isNamed, isMentioned, differenceMinor, offersPartPayment);
  }
}
