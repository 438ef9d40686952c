package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.order.command.OrderDetails;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.Payment;

class OrderTest {

  private static final Instant PLACED = Instant.parse("2026-01-01T00:00:00Z");
  private static final String ID = "018f0000-0000-7000-8000-000000000001";

  @Test
  void anOrderIsBornReservedWithTheTotalOfItsLines() {
    Order order = order(new OrderLine(1, "a", 2, 100), new OrderLine(2, "b", 3, 1));
    assertThat(order.status()).isEqualTo(OrderStatus.INVENTORY_RESERVED);
    assertThat(order.totalMinor()).isEqualTo(203);
    assertThat(order.createdAt()).isEqualTo(PLACED);
    assertThat(order.expiresAt()).isEqualTo(PLACED.plusSeconds(60));
  }

  @Test
  void itsLinesComeInTheOrderInWhichTheyWerePlaced() {
    Order order = order(new OrderLine(2, "a", 1, 1), new OrderLine(1, "b", 1, 1));
    assertThat(order.lines()).extracting(OrderLine::sku).containsExactly("b", "a");
  }

  @Test
  void aTotalThatDoesNotFitIsNoOrder() {
    long half = Long.MAX_VALUE / 2;
    assertThat(order(new OrderLine(1, "a", 1, Long.MAX_VALUE)).totalMinor())
        .isEqualTo(Long.MAX_VALUE);
    assertThat(order(new OrderLine(1, "a", 1, half), new OrderLine(2, "b", 1, half)).totalMinor())
        .isEqualTo(Long.MAX_VALUE - 1);
    assertThatThrownBy(() -> order(new OrderLine(1, "a", 2, Long.MAX_VALUE)))
        .isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(
            () -> order(new OrderLine(1, "a", 1, Long.MAX_VALUE), new OrderLine(2, "b", 1, 1)))
        .isInstanceOf(ArithmeticException.class);
  }

  /** The payment was read after the order, and has been applied in between. */
  @Test
  void anOrderThatWasReadBeforeItsPaymentIsShownWithout() {
    assertThat(OrderView.paymentOf(order(), new Payment() {})).isNull();
  }

  @Test
  void exactlyItsTotalInItsCurrencySettlesIt() {
    Order order = order();
    assertThat(order.refusalToAllocate(fact(100, "EUR"), AmountRule.MUST_FIT)).isEmpty();
    order.markPaid(fact(100, "EUR"), AmountRule.MUST_FIT);
    assertThat(order.status()).isEqualTo(OrderStatus.PAID);
  }

  static Stream<PaymentFact> otherAmounts() {
    return Stream.of(
        fact(99, "EUR"), fact(101, "EUR"), fact(1, "EUR"), fact(100, "USD"), fact(200, "EUR"));
  }

  @ParameterizedTest
  @MethodSource("otherAmounts")
  void anyOtherAmountIsRefusedAndChangesNothing(PaymentFact fact) {
    Order order = order();
    assertThat(order.refusalToAllocate(fact, AmountRule.MUST_FIT))
        .hasValueSatisfying(
            refusal -> {
              assertThat(refusal.problem()).isEqualTo(PaymentProblem.AMOUNT_MISMATCH);
              assertThat(refusal.detail()).contains("€1.00");
            });
    assertThatThrownBy(() -> order.markPaid(fact, AmountRule.MUST_FIT))
        .isInstanceOf(IllegalStateException.class);
    assertThat(order.status()).isEqualTo(OrderStatus.INVENTORY_RESERVED);
  }

  @ParameterizedTest
  @EnumSource(
      value = OrderStatus.class,
      names = "INVENTORY_RESERVED",
      mode = EnumSource.Mode.EXCLUDE)
  void onlyAWaitingOrderCanBePaidWhateverTheAmount(OrderStatus status) {
    for (PaymentFact fact : List.of(fact(100, "EUR"), fact(1, "USD"))) {
      Order order = orderIn(status);
      assertThat(order.refusalToAllocate(fact, AmountRule.MUST_FIT))
          .hasValueSatisfying(
              refusal -> {
                assertThat(refusal.problem()).isEqualTo(OrderProblem.ORDER_STATE_CONFLICT);
                assertThat(refusal.detail()).contains(status.name());
              });
      assertThatThrownBy(() -> order.markPaid(fact, AmountRule.MUST_FIT))
          .isInstanceOf(IllegalStateException.class);
      assertThat(order.status()).isEqualTo(status);
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = OrderStatus.class,
      names = {"INVENTORY_RESERVED", "CANCELLED"})
  void aWaitingOrCancelledOrderCanBeCancelled(OrderStatus before) {
    Order order = orderIn(before);
    assertThat(order.refusalToCancel()).isEmpty();
    order.cancel();
    assertThat(order.status()).isEqualTo(OrderStatus.CANCELLED);
  }

  @ParameterizedTest
  @EnumSource(
      value = OrderStatus.class,
      names = {"PAID", "EXPIRED"})
  void aPaidOrExpiredOrderCannotBeCancelled(OrderStatus status) {
    Order order = orderIn(status);
    assertThat(order.refusalToCancel())
        .hasValueSatisfying(
            refusal -> {
              assertThat(refusal.problem()).isEqualTo(OrderProblem.ORDER_STATE_CONFLICT);
              assertThat(refusal.detail()).contains(status.name());
            });
    assertThatThrownBy(order::cancel).isInstanceOf(IllegalStateException.class);
    assertThat(order.status()).isEqualTo(status);
  }

  @Test
  void itsEventsAreNumberedFromOneWithoutGaps() {
    Order order = order();
    assertThat(List.of(order.nextSequence(), order.nextSequence(), order.nextSequence()))
        .containsExactly(1, 2, 3);
  }

  private static Order order(OrderLine... lines) {
    List<OrderLine> all =
        lines.length == 0 ? List.of(new OrderLine(1, "a", 1, 100)) : List.of(lines);
    return new Order(ID, "acme", "EUR", all, OrderDetails.NONE, PLACED, PLACED.plusSeconds(60));
  }

  /** As the database would give it: no method leads to EXPIRED yet. */
  private static Order orderIn(OrderStatus status) {
    Order order = order();
    try {
      Field field = Order.class.getDeclaredField("status");
      field.setAccessible(true);
      field.set(order, status);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
    return order;
  }

  private static PaymentFact fact(long amountMinor, String currency) {
    return new PaymentFact("demo", "ref-1", ID, amountMinor, currency);
  }
}
