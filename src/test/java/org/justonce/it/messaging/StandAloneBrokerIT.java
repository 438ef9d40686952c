package org.justonce.it.messaging;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StompProducer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Two nodes on one database at a stand-alone broker, made from Artemis' own distribution and the
 * documented {@code broker.xml}. Nodes and broker go away and come back.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class StandAloneBrokerIT {

  private static final String RESULTS = "justonce.payment-results";
  private static final int ORDERS = 100;
  private static final int MANY = 600;
  private static final int SESSIONS = 8;
  private static final Set<String> BOTH = Set.of("first", "second");

  /** The window of one consumer, filled with the smallest messages of these tests. */
  private static final int FEW = 80;

  private final BrokerProcess broker;
  private final BrokerConsole console;
  private final Site first;
  private final Site second;
  private String id;

  StandAloneBrokerIT(TestBed bed) {
    broker = bed.keep(BrokerProcess.startDistribution());
    console = new BrokerConsole(broker.url());
    PostgresDatabase database = bed.postgres().create("nodes");
    ServerSetup setup =
        ServerSetup.postgres("node-1", bed.testArchive(), database)
            .withBroker("remote")
            .without("justonce.broker.acceptor")
            .with("justonce.broker.port", String.valueOf(broker.port()))
            .with("justonce.messages.sessions", String.valueOf(SESSIONS));
    AppServer one = bed.launch(setup);
    one.awaitReady();
    AppServer other =
        bed.launch(
            setup
                .named("node-2")
                .with("justonce.http.port", String.valueOf(Ports.free()))
                .with("justonce.broker.user", BrokerUsers.OF_SECOND_NODE)
                .with("justonce.messages.sessions", "1"));
    other.awaitReady();
    first = new Site(one, database.rows());
    second = new Site(other, database.rows());
  }

  @AfterAll
  void end() {
    first.server().close();
    second.server().close();
    broker.close();
  }

  @BeforeEach
  void allAreThere() {
    id = UUID.randomUUID().toString();
    if (!broker.isRunning()) {
      broker.restart();
    }
    if (!second.server().isServing()) {
      second.server().restart();
    }
    awaitConsumersOfBothNodes();
    assertThat(console.settings(RESULTS).getInt("maxDeliveryAttempts")).isEqualTo(10);
  }

  private void awaitConsumersOfBothNodes() {
    await("consumers of both nodes")
        .until(
            () ->
                console
                    .consumers()
                    .equals(
                        Map.of(ServerSetup.BROKER_USER, SESSIONS, BrokerUsers.OF_SECOND_NODE, 1)));
  }

  private PaymentQueue queue() {
    return PaymentQueue.at(broker.url());
  }

  private List<String> newOrders(int number) {
    return IntStream.range(0, number)
        .mapToObj(i -> (i % 2 == 0 ? first : second).acme().newOrder())
        .toList();
  }

  /** Messages by their ids, one for each order. */
  private Map<String, String> payments(List<String> orders) {
    Map<String, String> messages = new LinkedHashMap<>();
    orders.forEach(order -> messages.put(id + "-" + order, Settlement.of(order).asEvent()));
    return messages;
  }

  private long taken() {
    return first.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id LIKE ?", id + "%");
  }

  private void assertEachIsPaidOnceAndNothingIsLeft(List<String> orders) {
    await("all orders are paid")
        .until(
            () -> of(orders, "SELECT DISTINCT order_id FROM payment WHERE order_id").size(),
            size -> size == orders.size());
    await("nothing is left in the queue").until(() -> console.messages(RESULTS) == 0);
    assertThat(of(orders, "SELECT order_id FROM payment WHERE order_id"))
        .containsExactlyInAnyOrderElementsOf(orders);
    assertThat(of(orders, "SELECT stream FROM outbox WHERE type = 'order.paid' AND stream"))
        .containsExactlyInAnyOrderElementsOf(orders);
    assertNothingIsDead();
  }

  /** What a query that ends in the column of the order finds of these orders. */
  private List<String> of(List<String> orders, String query) {
    String places = String.join(", ", Collections.nCopies(orders.size(), "?"));
    return first.rows().run(query + " IN (" + places + ")", orders.toArray(String[]::new));
  }

  private void assertNothingIsDead() {
    try (PaymentQueue queue = queue()) {
      assertThat(queue.deadMessages()).noneMatch(message -> message.startsWith(id));
    }
  }

  /** What the subscription has got of these orders is what was written of them, in its order. */
  private void assertEachEventArrivesOnceInOrder(
      EventSubscription subscription, List<String> orders) {
    await("all events are sent")
        .until(() -> first.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
    Map<String, List<String>> written =
        of(
                orders,
                "SELECT stream || ' ' || LPAD(sequence::varchar, 9, '0') || ' ' || id FROM outbox WHERE stream")
            .stream()
            .sorted()
            .map(event -> event.split(" "))
            .collect(groupingBy(event -> event[0], mapping(event -> event[2], toList())));
    Map<String, List<String>> arrived =
        subscription.take().stream()
            .filter(event -> written.containsKey(orderOf(event)))
            .collect(
                groupingBy(
                    StandAloneBrokerIT::orderOf,
                    mapping(event -> event.getString("id"), toList())));
    assertThat(arrived).isEqualTo(written);
  }

  private static String orderOf(JsonObject event) {
    return event.getJsonObject("data").getString("orderId");
  }

  @Test
  void bothNodesTakeAShareAndEveryEffectHappensOnceAlthoughAllIsSentTwice() {
    Map<String, Integer> before = console.acknowledged();
    List<String> orders = newOrders(ORDERS);
    Map<String, String> messages = payments(orders);
    try (PaymentQueue queue = queue()) {
      messages.forEach(
          (messageId, body) -> {
            queue.send(messageId, body);
            queue.send(messageId, body);
          });
    }
    assertEachIsPaidOnceAndNothingIsLeft(orders);
    Map<String, Integer> after = console.acknowledged();
    Map<String, Integer> share =
        after.entrySet().stream()
            .collect(toMap(Map.Entry::getKey, user -> user.getValue() - before.get(user.getKey())));
    assertThat(share)
        .hasSize(2)
        .allSatisfy((user, messagesOfIt) -> assertThat(messagesOfIt).isPositive());
    assertThat(share.values().stream().mapToInt(Integer::intValue).sum()).isEqualTo(2 * ORDERS);
  }

  @Test
  void aKilledNodeSpendsAnAttemptOfFewMessagesAndTheOtherNodeFinishes() {
    List<String> orders = newOrders(ORDERS);
    Map<String, String> waiting = new LinkedHashMap<>();
    IntStream.range(0, MANY).forEach(i -> waiting.put(id + "-" + i, "{\"type\":\"marker\"}"));
    try (PaymentQueue queue = queue()) {
      queue.sendAll(payments(orders));
      await("the nodes are at work").until(() -> taken() > 0);
      first.server().pause();
      queue.sendAll(waiting);
      pauseTheSecondNodeWhenItHoldsSome();
      second.server().kill();
      await("the broker has put back what the node held")
          .until(() -> console.sessions(BrokerUsers.OF_SECOND_NODE) == 0);
      await("the delay before the next delivery is over")
          .until(() -> queue.waitingAgain() > 0 && console.delayed(RESULTS) == 0);
      assertThat(queue.waitingAgain()).isLessThanOrEqualTo(FEW);
    } finally {
      first.server().resume();
    }
    assertEachIsPaidOnceAndNothingIsLeft(orders);
    assertThat(taken()).isEqualTo(ORDERS + MANY);
  }

  /** It may stand just where it has acknowledged one message and not taken the next. */
  private void pauseTheSecondNodeWhenItHoldsSome() {
    await("the second node holds messages")
        .until(
            () -> {
              second.server().pause();
              boolean holdsSome =
                  await("its last acknowledgement has arrived")
                          .pollDelay(Duration.ofSeconds(1))
                          .until(console::handedOut, Objects::nonNull)
                          .getOrDefault(BrokerUsers.OF_SECOND_NODE, 0)
                      > 0;
              if (!holdsSome) {
                second.server().resume();
              }
              return holdsSome;
            });
  }

  /** It may send orders and read its answers, and nothing else. */
  @Test
  void aPartnerOrdersByMessageAndItsAnswerWaitsForIt() {
    String order =
        """
        {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
            .formatted(id, TestArchive.sku(0));
    String answers = "answers." + id;
    try (MessagePartner partner = partner(answers)) {
      assertThat(partner.request("justonce.orders", id, order).status()).isEqualTo(201);
      assertThatThrownBy(() -> partner.send(RESULTS, id, order))
          .isInstanceOf(JMSSecurityRuntimeException.class);
      first.server().pause();
      second.server().pause();
      partner.send("justonce.orders", id, order);
    } finally {
      first.server().resume();
      second.server().resume();
    }
    await("the answer").until(() -> console.messages(answers) == 1);
    try (MessagePartner partner = partner(answers)) {
      assertThat(partner.receive().status()).isEqualTo(201);
    }
  }

  private MessagePartner partner(String answers) {
    return MessagePartner.at(broker.url(), BrokerUsers.PARTNER, answers);
  }

  @Test
  void aKilledBrokerLosesNothingAndRepeatsNothing() {
    EventSubscription subscription = EventSubscription.open(broker.url(), id);
    List<String> orders = newOrders(2 * ORDERS);
    AtomicBoolean killed = new AtomicBoolean();
    CompletableFuture<Void> gateway =
        CompletableFuture.runAsync(() -> sendAllAgainUntil(killed, payments(orders)));
    await("messages are taken").until(() -> taken() > ORDERS / 4);
    broker.kill();
    killed.set(true);
    broker.restart();
    gateway.join();
    assertEachIsPaidOnceAndNothingIsLeft(orders);
    assertEachEventArrivesOnceInOrder(subscription, orders);
  }

  /** So that the broker has something to do when it is killed, however late. */
  private void sendAllAgainUntil(AtomicBoolean killed, Map<String, String> messages) {
    do {
      sendUntilAllAreTaken(messages);
    } while (!killed.get());
  }

  /** As a gateway does: a message whose sending has failed is sent again. */
  private void sendUntilAllAreTaken(Map<String, String> messages) {
    Deque<Map.Entry<String, String>> left = new ArrayDeque<>(messages.entrySet());
    await("the gateway has sent all")
        .ignoreExceptionsInstanceOf(JMSRuntimeException.class)
        .until(
            () -> {
              try (PaymentQueue queue = queue()) {
                while (!left.isEmpty()) {
                  queue.send(left.peek().getKey(), left.peek().getValue());
                  left.remove();
                }
              }
              return true;
            });
  }

  @Test
  void ordersArePlacedAndPaidWithoutTheBrokerAndANodeStartsWithoutIt() {
    EventSubscription subscription = EventSubscription.open(broker.url(), id);
    broker.kill();
    second.server().kill();
    second.server().restart();
    await("both nodes are ready, and say what is missing").until(this::degraded, BOTH::equals);
    await("nobody knows the dead").until(() -> Double.isNaN(deadLetters()));
    List<String> orders = newOrders(ORDERS / 4);
    assertThat(orders)
        .allSatisfy(
            order ->
                assertThat(second.acme().pay(Settlement.of(order)).send().status()).isEqualTo(201));
    String unpaid = first.acme().newOrder();
    assertThat(first.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL"))
        .isEqualTo(2 * orders.size() + 1);
    ConsolePages operator = ConsolePages.of(first, Api.OPERATOR);
    assertThat(operator.read("index.xhtml")).contains("Broker unavailable: ");
    assertThat(operator.read("queues.xhtml"))
        .contains("Broker unavailable")
        .doesNotContain("Consuming");
    assertThat(operator.read("order.xhtml?id=" + unpaid)).contains("The broker is unavailable.");

    broker.restart();
    await("nothing is missing").until(this::degraded, Set.of()::equals);
    await("the dead are counted again").until(() -> deadLetters() >= 0);
    awaitConsumersOfBothNodes();
    try (PaymentQueue queue = queue()) {
      queue.send(id, Settlement.of(unpaid).asEvent());
    }
    assertEachIsPaidOnceAndNothingIsLeft(List.of(unpaid));
    assertEachEventArrivesOnceInOrder(subscription, orders);
  }

  @Test
  void aBrokerThatStandsStillIsMissing() {
    broker.pause();
    try {
      await("both nodes say so").until(this::degraded, BOTH::equals);
    } finally {
      broker.resume();
    }
    await("nothing is missing").until(this::degraded, Set.of()::equals);
    String order = second.acme().newOrder();
    try (PaymentQueue queue = queue()) {
      queue.send(id, Settlement.of(order).asEvent());
    }
    assertEachIsPaidOnceAndNothingIsLeft(List.of(order));
  }

  private double deadLetters() {
    return Metrics.of(first).value("justonce_dead_letters");
  }

  /** Those of the nodes that miss their broker. */
  private Set<String> degraded() {
    Set<String> nodes = new HashSet<>();
    if (isDegraded(first)) {
      nodes.add("first");
    }
    if (isDegraded(second)) {
      nodes.add("second");
    }
    return nodes;
  }

  /** What a node that is ready says of its broker. */
  private static boolean isDegraded(Site node) {
    Answer ready = node.as(null).get("/health/ready").send();
    assertThat(ready.status()).isEqualTo(200);
    return ready.json().getJsonArray("checks").getValuesAs(JsonObject.class).stream()
        .filter(check -> check.getString("name").equals("broker"))
        .map(check -> check.getJsonObject("data").getBoolean("degraded"))
        .findAny()
        .orElseThrow();
  }

  @Test
  void aProducerInPythonPaysAnOrderOnceThoughItSendsTwice() {
    Assumptions.assumeTrue(StompProducer.isPossible(), "no python3 here");
    StompProducer producer =
        new StompProducer(broker.port(), BrokerUsers.GATEWAY, ServerSetup.BROKER_PASSWORD);
    String order = first.acme().newOrder();
    Settlement payment = Settlement.of(order);
    for (int i = 0; i < 2; i++) {
      assertThat(producer.send(id, payment)).isEqualTo(new StompProducer.Outcome(0, "sent " + id));
    }
    assertEachIsPaidOnceAndNothingIsLeft(List.of(order));
    assertThat(taken()).isEqualTo(1);

    StompProducer.Outcome stranger =
        new StompProducer(broker.port(), BrokerUsers.GATEWAY, "wrong").send(id, payment);
    assertThat(stranger.exitCode()).isEqualTo(1);
    assertThat(stranger.output()).startsWith("not sent: ").doesNotContain("Traceback");
    StompProducer.Outcome forbidden =
        new StompProducer(broker.port(), BrokerUsers.SUBSCRIBER, ServerSetup.BROKER_PASSWORD)
            .send(id, payment);
    assertThat(forbidden.exitCode()).isEqualTo(1);
    assertThat(forbidden.output()).startsWith("not sent: ");
    StompProducer.Outcome lonely =
        new StompProducer(Ports.free(), BrokerUsers.GATEWAY, ServerSetup.BROKER_PASSWORD)
            .send(id, payment);
    assertThat(lonely.exitCode()).isEqualTo(1);
    assertThat(lonely.output()).startsWith("not sent: ");
  }

  @Test
  void aMessageByStompWithoutAnIdIsDeadWithItsReason() {
    console.giveUpSoon(RESULTS);
    try (PaymentQueue queue = queue()) {
      String order = first.acme().newOrder();
      new StompProducer(broker.port(), BrokerUsers.GATEWAY, ServerSetup.BROKER_PASSWORD)
          .forgetIdOf(Settlement.of(order));
      await("the dead letter").until(() -> queue.deadMessages().contains(PaymentQueue.NO_ID));
      assertThat(
              first
                  .rows()
                  .run("SELECT reason FROM message_failure WHERE message_id LIKE 'no-id-%'"))
          .containsExactly("The message has no id.");
      assertThat(first.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
    } finally {
      console.giveUpAsConfigured(RESULTS);
    }
  }

  @Test
  void eachUserMayDoWhatItMustAndNoMore() {
    as(
        BrokerUsers.GATEWAY,
        gateway -> {
          assertForbidden(() -> gateway.createConsumer(gateway.createQueue(RESULTS)).close());
          assertForbidden(
              () ->
                  gateway
                      .createProducer()
                      .send(gateway.createTopic("justonce.order-events"), "invented"));
        });
    as(
        BrokerUsers.SUBSCRIBER,
        subscriber ->
            assertForbidden(
                () -> subscriber.createProducer().send(subscriber.createQueue(RESULTS), "x")));
    as(
        ServerSetup.BROKER_USER,
        application ->
            assertForbidden(
                () ->
                    application.createSharedDurableConsumer(
                        application.createTopic("justonce.order-events"), id)));
  }

  private interface Use {
    void of(JMSContext jms);
  }

  private void as(String user, Use use) {
    try (var factory = new ActiveMQConnectionFactory(broker.url());
        JMSContext jms = factory.createContext(user, ServerSetup.BROKER_PASSWORD)) {
      use.of(jms);
    }
  }

  private static void assertForbidden(ThrowingCallable call) {
    assertThatThrownBy(call).isInstanceOf(JMSSecurityRuntimeException.class);
  }
}
