package org.justonce.console.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.inquiry.OrderList;
import org.justonce.order.PaymentView;
import org.justonce.order.value.OrderStatus;
import org.justonce.platform.StoredText;

/** Finds the orders to which an unapplied payment can be applied as they are now. */
@ApplicationScoped
public class Candidates {

  /** The page of a payment has so many buttons. */
  static final int MOST = 5;

  /** So many orders with one number are looked at. */
  static final int MOST_NAMED = 1000;

  @Inject private OrderList orders;

  /**
   * An order that waits for its payment.
   *
   * @param isNamed whether the payment names it, by its id or the shop's number
   * @param differenceMinor by how much the payment is more than what is due; 0 for a part that the
   *     order takes
   */
  public record Candidate(
      OrderList.Row order, boolean isNamed, long dueMinor, long differenceMinor) {}

  /**
   * Those that the payment names and the one that the operator has come from, then the newest that
   * wait for its amount.
   *
   * @param payment one with readable data
   * @param proposed the id of an order; null for none
   */
  List<Candidate> of(PaymentView payment, String proposed) {
    long amount = payment.amountMinor();
    String currency = payment.currency();
    List<OrderList.Row> named = named(payment.claimedOrderId());
    return Stream.of(named(proposed), named, orders.waitingFor(amount, currency, MOST))
        .flatMap(List::stream)
        .distinct()
        .filter(
            order ->
                order.status() == OrderStatus.INVENTORY_RESERVED
                    && order.currency().equals(currency))
        .limit(MOST)
        .map(order -> candidate(order, named.contains(order), amount))
        .toList();
  }

  private List<OrderList.Row> named(String text) {
    List<OrderList.Row> named =
        text == null || !StoredText.FORM.matcher(text).matches()
            ? List.of()
            : orders.named(text, MOST_NAMED);
    return isOfOneTenant(named) ? named : List.of();
  }

  /** Shops number their orders each for itself, so a number that several have names none. */
  static boolean isOfOneTenant(List<OrderList.Row> named) {
    return named.stream().map(OrderList.Row::tenant).distinct().count() <= 1;
  }

  private static Candidate candidate(OrderList.Row order, boolean isNamed, long amount) {
    long due = order.amountMinor() - order.paidMinor();
    return new Candidate(
        order, isNamed, due, order.takesParts() && amount < due ? 0 : amount - due);
  }
}
