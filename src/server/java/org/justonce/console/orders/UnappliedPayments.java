package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.console.page.Amounts;
import org.justonce.order.query.OrderList;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.PaymentView;

/** Finds money that has arrived for open orders, so that nobody duns a customer who has paid. */
@Named("unapplied")
@RequestScoped
public class UnappliedPayments {

  @Inject private PaymentList payments;

  private Map<String, String> sumsOnPage;

  /** Returns one order's entry of {@link #sumsFor}. A page has only one table of orders. */
  public String sumFor(OrderList.Row order, List<OrderList.Row> table) {
    if (sumsOnPage == null) {
      sumsOnPage = sumsFor(table);
    }
    return sumsOnPage.get(order.id());
  }

  /** Returns the formatted sum of the unapplied payments that name an open order, by its id. */
  Map<String, String> sumsFor(List<OrderList.Row> orders) {
    List<OrderList.Row> open = orders.stream().filter(order -> order.openMinor() > 0).toList();
    List<PaymentView> unapplied =
        payments.unappliedFor(
            open.stream().flatMap(UnappliedPayments::namesOf).distinct().toList());
    Map<String, String> sums = new HashMap<>();
    for (OrderList.Row order : open) {
      List<PaymentView> own =
          unapplied.stream()
              .filter(payment -> namesOf(order).anyMatch(name -> name.equals(payment.order())))
              .toList();
      if (!own.isEmpty()) {
        sums.put(
            order.id(), Amounts.formatSums(own, PaymentView::currency, PaymentView::amountMinor));
      }
    }
    return sums;
  }

  private static Stream<String> namesOf(OrderList.Row order) {
    return Stream.of(order.id(), order.reference()).filter(Objects::nonNull);
  }
}
