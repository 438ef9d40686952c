package org.justonce.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.order.ChangeResult;
import org.justonce.order.PaymentResult;
import org.justonce.order.value.CapturePayment;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentShare;
import org.justonce.order.value.ResolutionAction;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.security.ApiClient;

/** What operators decide about unpaid orders. */
final class Billing {

  private final World world;
  private final Operators operators;
  private int references;

  Billing(World world, Operators operators) {
    this.world = world;
    this.operators = operators;
  }

  private static boolean isChanged(Optional<ChangeResult> result) {
    return result.orElse(null) instanceof ChangeResult.Changed changed && !changed.isRepeat();
  }

  void markPaid() {
    ApiClient who = world.oneOf(Operators.FINANCE);
    long amount = world.oneOf(List.of(300, 400, 500, 500, 500, 700, 1300));
    boolean accepts = world.oneIn(4);
    world
        .order("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              PaymentFact fact =
                  new PaymentFact("bank", "booked-" + references++, order, amount, "EUR");
              Supplier<Long> gain = () -> accepts ? Math.max(amount, operators.due(order)) : amount;
              long before = gain.get();
              operators
                  .decide(
                      who,
                      "books %d for %s%s"
                          .formatted(amount, order, accepts ? " with any difference" : ""),
                      gain,
                      () ->
                          operators
                              .gate
                              .money()
                              .markPaid(new MarkOrderPaid(fact, accepts, Operators.why(who))))
                  .filter(PaymentResult.Applied.class::isInstance)
                  .ifPresent(
                      done -> operators.fourEyes.decidedAlone(who, "into " + order, before, null));
            });
  }

  void cancel() {
    ApiClient who = world.oneOf(Operators.FINANCE);
    world
        .order("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              long due = operators.due(order);
              if (isChanged(
                  operators.decide(
                      who,
                      "cancels " + order,
                      () -> operators.due(order),
                      () -> operators.gate.money().cancel(order, Operators.why(who))))) {
                operators.fourEyes.decidedAlone(who, "into " + order, due, null);
              }
            });
  }

  /** A capture that fails gives up nothing, so each counts for itself. */
  void capture() {
    ApiClient who = world.oneOf(Operators.FINANCE);
    long amount = world.oneOf(Holds.AMOUNTS);
    long givenUp = TestedShop.TOTAL - amount;
    world
        .heldOrder()
        .ifPresent(
            order -> {
              if (isChanged(
                  operators.decide(
                      who,
                      "captures " + amount + " of " + order,
                      () -> givenUp,
                      () ->
                          operators
                              .gate
                              .money()
                              .capture(order, new CapturePayment(amount), Operators.why(who))))) {
                operators.fourEyes.decidedAlone(who, "off capture " + references++, givenUp, null);
              }
            });
  }

  void split() {
    ApiClient who = world.oneOf(Operators.FINANCE);
    List<PaymentShare> shares =
        Stream.of(world.order("INVENTORY_RESERVED"), world.order("INVENTORY_RESERVED"))
            .flatMap(Optional::stream)
            .distinct()
            .map(
                order ->
                    new PaymentShare(order, world.oneOf(List.of(150, 200, 350)), world.oneIn(4)))
            .toList();
    Optional<String> payment =
        world.any(
            world.rows(
                "SELECT id FROM payment WHERE status = 'UNAPPLIED' ORDER BY provider_ref, recorded_at"));
    if (shares.isEmpty() || payment.isEmpty()) {
      return;
    }
    Map<String, Long> gains = gains(shares);
    ResolvePayment command =
        new ResolvePayment(ResolutionAction.SPLIT, null, null, false, shares, Operators.why(who));
    if (Operators.isResolved(
        operators.decide(
            who,
            "splits a payment into " + shares,
            () -> gains(shares).values().stream().mapToLong(Long::longValue).sum(),
            () -> operators.gate.money().resolve(payment.get(), command)))) {
      gains.forEach(
          (order, gain) -> operators.fourEyes.decidedAlone(who, "into " + order, gain, null));
    }
  }

  private Map<String, Long> gains(List<PaymentShare> shares) {
    return shares.stream()
        .collect(
            Collectors.toMap(
                PaymentShare::orderId,
                share ->
                    Math.max(
                        share.amountMinor(),
                        share.acceptDifference() ? operators.due(share.orderId()) : 0)));
  }
}
