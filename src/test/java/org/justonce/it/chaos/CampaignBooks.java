package org.justonce.it.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Settlement;

/** What the clients of a campaign have asked, told and been answered. */
final class CampaignBooks {

  /** Of a campaign. */
  interface Part {
    void run() throws Exception;
  }

  /**
   * A request under a key.
   *
   * @param body null for none
   */
  record Request(String key, String path, String body) {}

  /** An answer that decides a request. */
  record Decided(int status, byte[] body) {

    boolean isSame(Decided other) {
      return status == other.status && Arrays.equals(body, other.body);
    }
  }

  /** An order that was answered with 201. */
  record Placed(String id, String sku, int quantity) {}

  /** What is known of one payment fact. */
  static final class Fact {
    final Settlement money;

    /** Answers that say: this has settled the order, and nothing before. */
    final AtomicInteger firsts = new AtomicInteger();

    /** Whether it was taken by a door that keeps what it cannot apply. */
    volatile boolean kept;

    /** Whether an answer has said that it has settled an order. */
    volatile boolean applied;

    Fact(Settlement money) {
      this.money = money;
    }
  }

  final Map<String, Request> requests = new ConcurrentHashMap<>();
  final Map<String, Decided> decided = new ConcurrentHashMap<>();
  final Map<String, Placed> orders = new ConcurrentHashMap<>();

  final ReportAudit reports = new ReportAudit();

  /** The orders that an answer has called paid. */
  final Set<String> paid = ConcurrentHashMap.newKeySet();

  /** The orders that an answer has called cancelled. */
  final Set<String> cancelled = ConcurrentHashMap.newKeySet();

  /** The keys of requests that the client called not done, and that nobody sent again. */
  final Set<String> dropped = ConcurrentHashMap.newKeySet();

  final Map<String, Fact> facts = new ConcurrentHashMap<>();
  final Set<String> deliveries = ConcurrentHashMap.newKeySet();

  /** Other bodies for letters, by the ids of those. */
  final Map<String, String> forgedAfter = new ConcurrentHashMap<>();

  /** The keys of payments that were answered as the first of their fact. */
  final Set<String> firstPayers = ConcurrentHashMap.newKeySet();

  /** The keys of jobs, with what they were answered. */
  final Map<String, String> jobs = new ConcurrentHashMap<>();

  final Set<String> requestedPayments = ConcurrentHashMap.newKeySet();

  /** Whether clients ask for refunds. */
  final boolean givesMoneyBack;

  /** What was promised to be given back of an order, once, by the order's id. */
  final Map<String, Long> refunds = new ConcurrentHashMap<>();

  /**
   * Whether an order is for a refund, or for money that is also told of another order. That money
   * may settle it, and is of a provider whose refunds only an operator can make.
   */
  private final Map<String, Boolean> isForRefund = new ConcurrentHashMap<>();

  final ConcurrentLinkedQueue<String> secondAnswers = new ConcurrentLinkedQueue<>();
  final ConcurrentLinkedQueue<String> answersWithoutRecord = new ConcurrentLinkedQueue<>();
  final ConcurrentLinkedQueue<String> breaches = new ConcurrentLinkedQueue<>();

  /** Whether somebody was not answered for so long that nobody has to wait any more. */
  volatile boolean givenUp;

  final AtomicLong calls = new AtomicLong();
  final AtomicLong repeats = new AtomicLong();
  final AtomicLong replays = new AtomicLong();

  /** How often the client said that it does not know the outcome. */
  final AtomicLong unknowns = new AtomicLong();

  CampaignBooks(boolean givesMoneyBack) {
    this.givesMoneyBack = givesMoneyBack;
  }

  /** Enters an answer; another one under the same key is a breach. */
  void answered(Request request, Decided answer) {
    Decided first = decided.putIfAbsent(request.key(), answer);
    if (first != null && !first.isSame(answer)) {
      secondAnswers.add(
          "key %s has two answers: %d %s and %d %s"
              .formatted(
                  request.key(),
                  first.status(),
                  new String(first.body(), UTF_8),
                  answer.status(),
                  new String(answer.body(), UTF_8)));
    }
  }

  /** Whether a refund of the order may be asked for; if so, it never gets stray money. */
  boolean takeForRefund(String order) {
    return isForRefund.computeIfAbsent(order, any -> true);
  }

  /** Whether the order may get stray money; if so, no refund of it is ever asked for. */
  boolean takeForStrayMoney(String order) {
    return !isForRefund.computeIfAbsent(order, any -> false);
  }

  Fact fact(Settlement money) {
    return facts.computeIfAbsent(
        money.provider() + " " + money.providerRef(), any -> new Fact(money));
  }

  /** Does a part of the campaign; what keeps it from its end is a breach. */
  void attempt(String what, Part work) {
    try {
      work.run();
    } catch (Exception e) {
      breaches.add(what + ": " + e);
    }
  }

  /** Notes the keys whose answers the store does not know. */
  void lookForRecords(Rows rows) {
    Set<String> recorded =
        Set.copyOf(
            rows.run("SELECT idempotency_key FROM idempotency_record WHERE state = 'COMPLETED'"));
    decided.keySet().stream()
        .filter(key -> !recorded.contains(key))
        .forEach(answersWithoutRecord::add);
  }

  /** The ids of the orders. */
  List<String> orderIds() {
    return List.copyOf(orders.keySet());
  }
}
