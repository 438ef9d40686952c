package org.justonce.incontainer;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.correction.ResolutionResult;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.PlaceResult;
import org.justonce.order.UngatedCommands;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;

/** What operators decide, its transaction and its rivals. */
@InContainer
class ResolutionIT {

  private static final String TENANT = "acme";
  private static final int RIVALS = 6;
  private static final Decision DECISION = new Decision("alice", "the bank says so");
  private static final Decision LATER = new Decision("bob", "so do I");

  @Inject private OrderService orders;
  @Inject private OrderQueries queries;
  @Inject private PaymentQueries payments;
  @Inject private UngatedCommands resolutions;
  @Inject private Bench bench;

  private final String reference = UUID.randomUUID().toString();
  private Crowd crowd;
  private String orderId;
  private String paymentId;

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @BeforeEach
  void keepAPaymentThatNoOrderTook() throws Exception {
    crowd = new Crowd();
    orderId = place();
    paymentId = unapplied(reference);
  }

  @AfterEach
  void sendHome() {
    crowd.close();
  }

  @Test
  void aDecisionAndItsTrailAndItsEffectCommitTogether() throws Exception {
    bench.rollBack(
        () -> {
          assertThat(Outcome.isDone(apply(orderId))).isTrue();
          return null;
        });
    assertThat(status(paymentId)).isEqualTo("UNAPPLIED");
    assertThat(orderStatus()).isEqualTo("INVENTORY_RESERVED");
    assertThat(bench.count("order_history", "order_id", orderId)).isZero();

    assertThat(Outcome.isDone(apply(orderId))).isTrue();
    assertPaidOnce();
    assertThat(status(paymentId)).isEqualTo("APPLIED");
    assertThat(trail())
        .anySatisfy(
            entry -> {
              assertThat(entry.getString("type")).isEqualTo("payment-resolution");
              assertThat(entry.getString("outcome")).isEqualTo("APPLIED");
              assertThat(entry.getString("actor")).isEqualTo("alice");
              assertThat(entry.getString("note")).isEqualTo("the bank says so");
              assertThat(entry.getString("providerRef")).isEqualTo(reference);
            })
        .anySatisfy(entry -> assertThat(entry.getString("type")).isEqualTo("paid"));
  }

  @Test
  void whatAnOperatorWritesIsForOperators() {
    apply(orderId);
    assertThat(queries.history(TenantScope.of(TENANT), orderId, null, 10).orElseThrow())
        .noneMatch(entry -> entry.json().containsKey("note"));
  }

  @Test
  void theFirstDecisionStands() throws Exception {
    assertThat(Outcome.isDone(apply(orderId))).isTrue();
    ResolutionResult again = resolutions.apply(paymentId, orderId, null, false, LATER);
    assertThat(Outcome.isRepeated(again)).isTrue();
    assertThat(resolution(paymentId).getString("by")).isEqualTo("alice");
    assertThat(resolution(paymentId).getString("note")).isEqualTo("the bank says so");
    assertThat(
            List.of(
                resolutions.markRefunded(paymentId, LATER),
                resolutions.dismiss(paymentId, LATER),
                resolutions.apply(paymentId, place(), null, false, LATER)))
        .allMatch(result -> Outcome.isRefused(result, PaymentProblem.PAYMENT_STATE_CONFLICT));
    assertPaidOnce();
    assertThat(trail()).hasSize(3);
  }

  @Test
  void anAppliedPaymentIsTheFactForEveryDoor() {
    apply(orderId);
    PaymentFact fact = new PaymentFact("demo", reference, orderId, 200, "EUR");
    assertThat(orders.markPaid(TenantScope.ALL, fact, new Arrival(Door.QUEUE, "m-2", "{}")))
        .isInstanceOf(PaymentResult.AlreadyPaid.class);
    assertPaidOnce();
  }

  @Test
  void aPaymentThatSettledItsOrderByItselfIsNotTheOperators() {
    orders.markPaid(
        TenantScope.of(TENANT),
        new PaymentFact("demo", "own-" + reference, orderId, 200, "EUR"),
        Arrival.byApi());
    String own = bench.id("payment", "order_id", orderId);
    assertThat(
            List.of(
                resolutions.apply(own, orderId, null, false, DECISION),
                resolutions.markRefunded(own, DECISION)))
        .allMatch(result -> Outcome.isRefused(result, PaymentProblem.PAYMENT_STATE_CONFLICT));
  }

  @Test
  void ofManyOrdersAtOnceOnePaymentSettlesExactlyOne() throws Exception {
    List<String> ids = List.of(orderId, place(), place(), place());
    List<ResolutionResult> results =
        crowd.race(
            ids.size(), i -> () -> resolutions.apply(paymentId, ids.get(i), null, false, DECISION));
    assertThat(results).filteredOn(Outcome::isDone).hasSize(1);
    assertThat(results)
        .filteredOn(result -> Outcome.isRefused(result, PaymentProblem.PAYMENT_STATE_CONFLICT))
        .hasSize(ids.size() - 1);
    assertThat(ids.stream().filter(id -> bench.count("payment", "order_id", id) == 1)).hasSize(1);
  }

  @Test
  void ofManyPaymentsAtOnceExactlyOneSettlesTheOrder() throws Exception {
    List<String> ids =
        IntStream.range(0, RIVALS).mapToObj(i -> unapplied(reference + "-" + i)).toList();
    List<ResolutionResult> results =
        crowd.race(
            RIVALS, i -> () -> resolutions.apply(ids.get(i), orderId, null, false, DECISION));
    assertThat(results).filteredOn(Outcome::isDone).hasSize(1);
    assertThat(results)
        .filteredOn(result -> Outcome.isRefused(result, OrderProblem.ORDER_STATE_CONFLICT))
        .hasSize(RIVALS - 1);
    assertPaidOnce();
    assertThat(ids).filteredOn(id -> status(id).equals("UNAPPLIED")).hasSize(RIVALS - 1);
  }

  @Test
  void theSameDecisionOfManyAtOnceIsMadeOnce() throws Exception {
    List<ResolutionResult> results =
        crowd.race(RIVALS, i -> () -> resolutions.markRefunded(paymentId, DECISION));
    assertThat(results).filteredOn(Outcome::isDone).hasSize(1);
    assertThat(results).filteredOn(Outcome::isRepeated).hasSize(RIVALS - 1);
  }

  @Test
  void aDecisionWaitsForTheOneThatHoldsThePayment() throws Exception {
    String other = place();
    Future<ResolutionResult> second =
        bench.commit(
            () -> {
              apply(orderId);
              return meanwhile(() -> apply(other));
            });
    assertThat(Outcome.isRefused(Crowd.result(second), PaymentProblem.PAYMENT_STATE_CONFLICT))
        .isTrue();
    assertThat(bench.count("payment", "order_id", other)).isZero();
    assertPaidOnce();
  }

  @Test
  void aDecisionTakesThePlaceOfOneThatRollsBack() throws Exception {
    String other = place();
    Future<ResolutionResult> second =
        bench.rollBack(
            () -> {
              apply(other);
              return meanwhile(() -> apply(orderId));
            });
    assertThat(Outcome.isDone(Crowd.result(second))).isTrue();
    assertPaidOnce();
  }

  @Test
  void anOperatorWaitsForALatePaymentAndIsThenRefused() throws Exception {
    PaymentFact late = new PaymentFact("demo", "late-" + reference, orderId, 200, "EUR");
    Future<ResolutionResult> decision =
        bench.commit(
            () -> {
              orders.markPaid(TenantScope.of(TENANT), late, Arrival.byApi());
              return meanwhile(() -> apply(orderId));
            });
    assertThat(Outcome.isRefused(Crowd.result(decision), OrderProblem.ORDER_STATE_CONFLICT))
        .isTrue();
    assertThat(status(paymentId)).isEqualTo("UNAPPLIED");
    assertPaidOnce();
  }

  @Test
  void anOperatorWaitsForACancellationAndIsThenRefused() throws Exception {
    Future<ResolutionResult> decision =
        bench.commit(
            () -> {
              orders.cancel(TenantScope.of(TENANT), orderId, Arrival.byApi());
              return meanwhile(() -> apply(orderId));
            });
    assertThat(Outcome.isRefused(Crowd.result(decision), OrderProblem.ORDER_STATE_CONFLICT))
        .isTrue();
    assertThat(bench.count("payment", "order_id", orderId)).isZero();
  }

  /** Else the two would wait for each other. */
  @Test
  void everyDecisionLocksTheOrderBeforeThePayment() throws Exception {
    PaymentFact wrong = new PaymentFact("demo", "claims-" + reference, orderId, 1, "EUR");
    orders.markPaid(TenantScope.ALL, wrong, new Arrival(Door.QUEUE, "m-3", "{}"));
    String claiming = bench.id("payment", "provider_ref", "claims-" + reference);
    Future<ResolutionResult> refund =
        bench.commit(
            () -> {
              orders.lockDue(TenantScope.of(TENANT), orderId);
              Future<ResolutionResult> waiting =
                  meanwhile(() -> resolutions.markRefunded(claiming, LATER));
              assertThat(
                      Outcome.isRefused(
                          resolutions.apply(claiming, orderId, null, false, DECISION),
                          PaymentProblem.AMOUNT_MISMATCH))
                  .isTrue();
              return waiting;
            });
    assertThat(Outcome.isDone(Crowd.result(refund))).isTrue();
    assertThat(trail())
        .anySatisfy(
            entry -> {
              assertThat(entry.getString("type")).isEqualTo("payment-resolution");
              assertThat(entry.getString("outcome")).isEqualTo("REFUNDED");
              assertThat(entry.getString("reason")).isEqualTo("amount-mismatch");
            });
  }

  private Future<ResolutionResult> meanwhile(Callable<ResolutionResult> decision) throws Exception {
    return crowd.startUntilItWaits(decision, bench);
  }

  private ResolutionResult apply(String itsOrder) {
    return resolutions.apply(paymentId, itsOrder, null, false, DECISION);
  }

  private String status(String id) {
    return payments.find(id).orElseThrow().json().getString("status");
  }

  private JsonObject resolution(String id) {
    return payments.find(id).orElseThrow().json().getJsonObject("resolution");
  }

  private String orderStatus() {
    return queries.find(TenantScope.of(TENANT), orderId).orElseThrow().json().getString("status");
  }

  private List<JsonObject> trail() {
    return queries.history(TenantScope.ALL, orderId, null, 50).orElseThrow().stream()
        .map(entry -> entry.json())
        .toList();
  }

  private void assertPaidOnce() {
    assertThat(bench.count("payment", "order_id", orderId)).isOne();
    assertThat(bench.events(orderId, "order.paid")).isOne();
    assertThat(orderStatus()).isEqualTo("PAID");
  }

  /** The id of a payment of the price of an order, which names none that exists. */
  private String unapplied(String itsReference) {
    PaymentFact lost = new PaymentFact("demo", itsReference, "lost", 200, "EUR");
    orders.markPaid(TenantScope.ALL, lost, new Arrival(Door.QUEUE, "m-1", "{\"lost\":true}"));
    return bench.id("payment", "provider_ref", itsReference);
  }

  private String place() throws Exception {
    PlaceOrder command = new PlaceOrder("EUR", List.of(new PlaceOrder.Line(bench.product(10), 2)));
    return ((PlaceResult.Placed) orders.place(TENANT, command)).order().id();
  }
}
