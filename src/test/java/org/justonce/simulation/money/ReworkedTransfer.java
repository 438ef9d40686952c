package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.correction.PaymentShare;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.simulation.money.Dimensions.BankChannel;
import org.justonce.simulation.money.Dimensions.Debt;
import org.justonce.simulation.money.Dimensions.Rework;

/** Plays the scenario's {@link Rework} of a transfer to the house bank. */
final class ReworkedTransfer {

  private static final String REF = "rework";
  private static final String MISTYPED_REF = "rework-typo";
  private static final long AMOUNT_MINOR = 3000;

  private final HistoryState state;
  private final OperatorCommands commands;
  private final TestedOrders services;
  private final HouseBank bank;
  private final Random random;
  private boolean isReported;

  ReworkedTransfer(HistoryState state, OperatorCommands commands) {
    this.state = state;
    this.commands = commands;
    services = state.shop.services;
    bank = new HouseBank(state, REF);
    random = new Random(state.scenario.names().hashCode());
  }

  /** Ends with books that have the transfer once, which the oracle's check of the journal sees. */
  void play() {
    Rework rework = state.scenario.get(Rework.class);
    switch (rework) {
      case NO_REWORK -> {}
      case ALL_SHARES_DISMISSED -> dismissShares(2);
      case ONE_SHARE_DISMISSED -> dismissShares(1);
      case RANDOM_COMMANDS -> runRandomCommands();
      case SPLIT_AFTER_REFUND -> splitAfterRefund();
    }
    if (rework != Rework.NO_REWORK) {
      bank.move(AMOUNT_MINOR, state.errandDay());
      report();
      assertThat(Books.amountMinor(parts()))
          .as("a reworked transfer counts once")
          .isEqualTo(AMOUNT_MINOR);
      state.noteEffectOf(BankChannel.class);
    }
    state.noteEffectOf(Rework.class);
  }

  private void dismissShares(int count) {
    commands.recordPayment(fact(REF, AMOUNT_MINOR), null);
    commands.split(parts().getFirst(), List.of(share(2000), share(1000)));
    parts().stream().limit(count).forEach(this::dismiss);
    report();
  }

  private void dismiss(PaymentView part) {
    commands.unapply(part);
    commands.dismiss(part);
  }

  private void runRandomCommands() {
    commands.recordPayment(fact(REF, typedMinor()), null);
    for (int left = 2 + random.nextInt(8); left > 0; left--) {
      runRandomCommand();
    }
    report();
    for (int left = random.nextInt(6); left > 0; left--) {
      runRandomCommand();
      checkReportIsBooked();
    }
    // The operator removes the records that the books have beside the bank's money.
    for (PaymentView part : parts()) {
      if (Books.amountMinor(parts()) > AMOUNT_MINOR && isUnconfirmed(part)) {
        commands.unapply(part);
        commands.tryResolve(part, ResolutionAction.DISMISS, List.of());
      }
    }
  }

  private void runRandomCommand() {
    List<PaymentView> parts = parts();
    int choice = random.nextInt(8);
    if (parts.isEmpty() || choice == 0) {
      commands.tryRecord(fact(random.nextBoolean() ? REF : MISTYPED_REF, typedMinor()));
      return;
    }
    PaymentView part = parts.get(random.nextInt(parts.size()));
    if (choice <= 5) {
      commands.tryCorrect(new Correction.Move(part.id(), null, AmountRule.MUST_FIT));
    }
    long thirdMinor = Math.max(1, part.amountMinor() / 3);
    switch (choice) {
      case 1 -> commands.tryResolve(part, ResolutionAction.SPLIT, List.of(share(thirdMinor)));
      case 2, 3 ->
          commands.tryResolve(
              part, ResolutionAction.SPLIT, List.of(share(thirdMinor), share(thirdMinor)));
      case 4, 5 -> commands.tryResolve(part, ResolutionAction.DISMISS, List.of());
      case 6 -> mergeWithSecondRecord(part);
      default ->
          commands.tryCorrect(
              new Correction.Merge(part.id(), parts.get(random.nextInt(parts.size())).id()));
    }
  }

  private void mergeWithSecondRecord(PaymentView part) {
    commands.tryRecord(fact(MISTYPED_REF, part.amountMinor()));
    parts().stream()
        .filter(other -> other.storedRef().equals(MISTYPED_REF))
        .forEach(other -> commands.tryCorrect(new Correction.Merge(other.id(), part.id())));
  }

  private long typedMinor() {
    return AMOUNT_MINOR + List.of(0, 0, 0, -600, 600).get(random.nextInt(5));
  }

  private void splitAfterRefund() {
    report();
    bank.report(
        HouseBank.NAME, "payment.refunded", HouseBank.money(REF, 400).add("refundRef", REF), null);
    boolean writesOff = state.scenario.get(Debt.class).isWrittenOff();
    PaymentShare whole = share(2000);
    PaymentShare lacking =
        new PaymentShare(
            invoice(1000),
            1000,
            writesOff ? AmountRule.ACCEPT_DIFFERENCE : AmountRule.PART_PAYMENT);
    commands.split(parts().getFirst(), List.of(whole, lacking));
    assertThat(dueAndWrittenOff(lacking))
        .as("what a share lacks stays due, or is written off")
        .isEqualTo(writesOff ? List.of(0, 400) : List.of(400, 0));

    bank.report(
        HouseBank.NAME,
        "payment.refund-failed",
        HouseBank.money(REF, 400).add("refundRef", REF),
        null);
    assertThat(List.of(whole, lacking))
        .map(this::dueAndWrittenOff)
        .as("a failed refund leaves nothing due or written off")
        .containsOnly(List.of(0, 0));
  }

  private List<Integer> dueAndWrittenOff(PaymentShare share) {
    JsonObject order = services.orderJson(share.orderId());
    return List.of(
        order.getInt("dueMinor") + order.getInt("owedMinor"), order.getInt("writtenOffMinor"));
  }

  /** The first report comes by the scenario's channel, and any further one by webhook. */
  private void report() {
    BankChannel channel =
        isReported ? BankChannel.BY_WEBHOOK : state.scenario.get(BankChannel.class);
    isReported = true;
    state.log("the bank reports the transfer " + channel);
    LocalDate day = state.errandDay();
    PaymentFact fact = fact(REF, AMOUNT_MINOR);
    Door door = channel == BankChannel.BY_MESSAGE ? Door.QUEUE : Door.CALLBACK;
    Arrival arrival = new Arrival(door, null, null).withValueDate(day);
    switch (channel) {
      case BY_WEBHOOK ->
          bank.report(HouseBank.NAME, "payment.settled", HouseBank.money(REF, AMOUNT_MINOR), day);
      case BY_MESSAGE -> services.orders.markPaid(TenantScope.ALL, fact, arrival);
      case BY_LOOKUP -> {
        if (!services.transactions.commit(
            () -> services.unappliedPayments.confirmIfRecorded(fact, arrival))) {
          services.orders.markPaid(TenantScope.ALL, fact, arrival);
        }
      }
    }
    checkReportIsBooked();
  }

  private void checkReportIsBooked() {
    assertThat(Books.amountMinor(parts()))
        .as("a bank's report of a recorded transfer is in the books")
        .isGreaterThanOrEqualTo(AMOUNT_MINOR);
  }

  private boolean isUnconfirmed(PaymentView part) {
    return !services
        .queryStrings("SELECT id FROM payment WHERE id = ? AND claim = 'OPEN'", part.id())
        .isEmpty();
  }

  private List<PaymentView> parts() {
    return services
        .queryStrings(
            "SELECT id FROM payment WHERE provider_ref LIKE ? ORDER BY provider_ref", REF + "%")
        .stream()
        .flatMap(id -> services.paymentQueries.find(id).stream())
        .filter(part -> part.status() != Payment.Status.DISMISSED)
        .toList();
  }

  private PaymentShare share(long amountMinor) {
    return new PaymentShare(invoice(amountMinor), amountMinor, AmountRule.MUST_FIT);
  }

  private String invoice(long totalMinor) {
    return services.placeOrder(
        TestedOrders.TENANT,
        "{'currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(totalMinor));
  }

  private static PaymentFact fact(String ref, long amountMinor) {
    return new PaymentFact(HouseBank.NAME, ref, null, amountMinor, "EUR");
  }
}
