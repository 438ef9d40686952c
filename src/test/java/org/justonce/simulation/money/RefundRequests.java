package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.justonce.payment.Arrival;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.simulation.money.Dimensions.Network;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.simulation.money.Dimensions.Restore;
import org.justonce.simulation.money.Dimensions.ReversalFields;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;

/** Requests refunds through Justonce, and checks that the provider makes each once and no other. */
final class RefundRequests {
  private record ShopRequest(Purpose order, long amountMinor, String key) {}

  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;
  private final FakeProvider provider;
  private final ProviderNetwork network;

  /** By refund id: the share from which a refund is meant to come, until the provider makes it. */
  private final Map<String, Purpose> awaitedRefunds = new HashMap<>();

  private final List<ShopRequest> acceptedRequests = new ArrayList<>();
  private final Set<Long> amountsBeforeRestore = new HashSet<>();
  private final Map<String, String> operatorsRefunds = new HashMap<>();
  private int keyCount;

  RefundRequests(
      HistoryState state,
      Books books,
      OperatorCommands commands,
      FakeProvider provider,
      ProviderNetwork network) {
    this.state = state;
    this.books = books;
    this.commands = commands;
    this.provider = provider;
    this.network = network;
  }

  /** Requests a refund as the order's shop, and returns whether it is accepted. */
  boolean request(Purpose order, long amountMinor) {
    return request(order, amountMinor, order);
  }

  /** Requests a refund of an order whose money is in truth meant for the given purpose. */
  boolean request(Purpose order, long amountMinor, Purpose truePurpose) {
    ShopRequest request = new ShopRequest(order, amountMinor, nextKey());
    if (submit(request) instanceof RefundResult.Accepted accepted) {
      accepted.parts().forEach(part -> awaitedRefunds.put(part.view().id(), truePurpose));
      acceptedRequests.add(request);
      return true;
    }
    return false;
  }

  private String nextKey() {
    return "key-" + keyCount++;
  }

  private RefundResult submit(ShopRequest request) {
    RefundOrder command =
        new RefundOrder(
            request.amountMinor(),
            null,
            null,
            List.of(),
            null,
            new RefundKey("shop", request.key()));
    state.log(
        "the shop refunds %d of %s under %s"
            .formatted(request.amountMinor(), request.order(), request.key()));
    RefundResult result =
        state.shop.services.refunds.request(
            state.tenantOf(request.order()),
            state.orderIds.get(request.order()),
            command,
            Arrival.byApi());
    if (result instanceof RefundResult.Refused rejected) {
      state.log("  rejected: " + rejected.refusal().detail());
    }
    return result;
  }

  /** Has the operator refund all that waits of a payment. */
  void requestForUnapplied(TruePayment payment) {
    for (PaymentView part : Books.unapplied(books.partsOf(payment))) {
      List<String> earlierIds = books.refunds(null).stream().map(RefundView::id).toList();
      commands.refundUnapplied(part);
      books.refunds(null).stream()
          .filter(refund -> !earlierIds.contains(refund.id()))
          .forEach(refund -> operatorsRefunds.put(refund.id(), part.id()));
    }
    books.pendingRefunds().stream()
        .filter(refund -> refund.orderId() == null)
        .forEach(refund -> awaitedRefunds.put(refund.id(), Purpose.NO_ORDER));
  }

  /** By refund id: the unapplied payment that the operator has refunded. */
  Map<String, String> operatorsRefunds() {
    return operatorsRefunds;
  }

  void noteBackup() {
    acceptedRequests.clear();
  }

  /** Repeats the shop's requests after a restore, which must not refund anything again. */
  void repeatRequests() {
    provider.refunds().stream()
        .filter(refund -> refund.refundId() != null)
        .forEach(refund -> amountsBeforeRestore.add(refund.amountMinor()));
    boolean isKeyLost = state.scenario.has(Restore.REFUND_AND_ITS_KEY_LOST);
    for (ShopRequest request : acceptedRequests) {
      submit(
          isKeyLost ? new ShopRequest(request.order(), request.amountMinor(), nextKey()) : request);
      state.noteEffectOf(Restore.class);
    }
    send();
  }

  /** Lets Justonce call the provider, and adds the refunds that the provider makes to the truth. */
  void send() {
    network.runJobs();
    for (FakeProvider.LedgerRefund refund : provider.refunds()) {
      TruePayment payment = state.truth.find(refund.paymentRef()).orElseThrow();
      if (payment.reversals.stream().noneMatch(known -> known.ref.equals(refund.ref()))) {
        Purpose purpose = awaitedRefunds.remove(refund.refundId());
        assertThat(purpose).as("no refund is made twice").isNotNull();
        assertThat(refund.amountMinor())
            .as("no refund exceeds what is left")
            .isLessThanOrEqualTo(payment.refundableMinor(purpose));
        payment.reverse(
            refund.ref(), Map.of(purpose, refund.amountMinor()), ReversalState.REFUNDED);
      }
    }
  }

  /**
   * Checks that each pending refund asks for an operator with reason, and has the operator end it.
   */
  void endPendingRefunds() {
    if (books.pendingRefunds().isEmpty()) {
      return;
    }
    state.log("a refund is pending, and ten minutes pass");
    state.shop.clock.advance(Duration.ofMinutes(10));
    send();
    for (RefundView refund : books.pendingRefunds()) {
      if (!refund.needsOperator() && books.isStuck(refund) && isOfUnmergedClaim(refund)) {
        state.log("the refund shows as stuck, and waits for its claim to be merged");
        continue;
      }
      assertThat(refund.needsOperator()).as("no refund stays pending unnoticed").isTrue();
      assertThat(mayBeUncertain(refund))
          .as("a refund needs an operator only if its outcome is uncertain")
          .isTrue();
      commands.endRefund(
          refund, refInLedger(refund).or(() -> makeByHandIfAwaited(refund)).orElse(null));
      network.deliverWebhooks();
    }
  }

  /**
   * Whether a restore may have lost an equal refund, or nothing links the request to its report.
   */
  private boolean mayBeUncertain(RefundView refund) {
    Scenario scenario = state.scenario;
    boolean lacksLink =
        scenario.has(Network.RESPONSE_LOST)
            && scenario.has(Protocol.GENERIC_WITHOUT_LOOKUPS)
            && !scenario.get(ReversalFields.class).hasRefundId();
    return lacksLink || amountsBeforeRestore.contains(refund.amountMinor());
  }

  private boolean isOfUnmergedClaim(RefundView refund) {
    return state.truth.find(books.referenceOf(books.paymentOf(refund).orElseThrow())).isEmpty();
  }

  private Optional<String> refInLedger(RefundView refund) {
    return provider.refunds().stream()
        .filter(
            made -> refund.id().equals(made.refundId()) || made.ref().equals(refund.refundRef()))
        .map(FakeProvider.LedgerRefund::ref)
        .findFirst();
  }

  /** Checks that each listed refund has ended, and is done just if the customer has its money. */
  void checkStatuses() {
    List<String> madeRefs =
        state.truth.payments.stream()
            .flatMap(payment -> payment.reversalsInEffect().stream())
            .map(reversal -> reversal.ref)
            .toList();
    for (RefundView refund : books.refunds(null)) {
      boolean isMade =
          state.recordedRefunds.getOrDefault(
              refund.id(), refInLedger(refund).filter(madeRefs::contains).isPresent());
      assertThat(refund.status())
          .as("a refund's status is the provider's")
          .isEqualTo(isMade ? RefundStatus.DONE : RefundStatus.FAILED);
    }
  }

  private Optional<String> makeByHandIfAwaited(RefundView refund) {
    Purpose purpose = awaitedRefunds.remove(refund.id());
    Optional<TruePayment> payment =
        books.paymentOf(refund).map(books::referenceOf).flatMap(state.truth::find);
    if (purpose == null || payment.isEmpty()) {
      return Optional.empty();
    }
    String ref = provider.refund(payment.get().ref, refund.amountMinor(), refund.orderId());
    payment.get().reverse(ref, Map.of(purpose, refund.amountMinor()), ReversalState.REFUNDED);
    return Optional.of(ref);
  }
}
