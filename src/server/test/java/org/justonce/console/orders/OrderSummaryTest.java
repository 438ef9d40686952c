package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.payment.receipt.OrderBalance;

class OrderSummaryTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          PAID,               30,  0,  0,  0,  270, Paid 30 Written off 270 Due 0
          PAID,               30,  10, 0,  0,  270, Paid 30 Refunded -10 Net 20 Written off 270 Due 0
          PAID,               320, 0,  0,  0,  0,   Paid 320 Overpaid 20 Due 0
          PAID,               300, 0,  90, 60, 0,   Paid 300 Disputed -90 Net 210 Due again after disputes 60 Owed 60
          PAID,               300, 0,  60, 60, 60,  Paid 300 Disputed -60 Net 240 Due again after disputes 60 Written off 60 Due 0
          INVENTORY_RESERVED, 100, 0,  60, 60, 0,   Paid 100 Disputed -60 Net 40 Due again after disputes 60 Due 260
          CANCELLED,          0,   0,  0,  0,  0,   Paid 0 No longer due 300 Due 0
          """)
  void theLinesAddUpToTheTotal(
      OrderStatus status,
      long paid,
      long refunded,
      long disputed,
      long lost,
      long writtenOff,
      String lines) {
    OrderBalance balance = new OrderBalance(300, paid, refunded, disputed, lost, writtenOff);
    long due = status == OrderStatus.INVENTORY_RESERVED ? balance.outstandingMinor() : 0;
    long owed = status == OrderStatus.PAID ? balance.outstandingMinor() : 0;
    OrderView order =
        new OrderView(
            "id",
            "acme",
            "1",
            status,
            "JPY",
            300,
            List.of(),
            null,
            null,
            null,
            null,
            Map.of(),
            List.of(),
            false,
            paid,
            due,
            refunded,
            disputed,
            owed,
            writtenOff,
            balance,
            List.of(),
            false,
            false,
            null,
            null,
            false);

    assertThat(
            OrderSummary.sums(order).stream()
                .map(sum -> sum.label() + " " + sum.amount().replace("¥", ""))
                .collect(Collectors.joining(" ")))
        .isEqualTo("Total 300 " + lines);
  }
}
