package org.justonce.it.chaos;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Rows;

/**
 * Whether what is in the database, what the subscriber has received and what clients were answered
 * tell the same story, in which everything has happened once.
 */
final class CampaignAudit {

  private static final int SHOWN = 5;

  /** Above what a delivery lasts in which server or database is paused. */
  private static final int LONGEST_DELIVERY_SECONDS = 45;

  private final CampaignBooks books;
  private final Rows rows;
  private final Map<String, List<String>> events;
  private final Map<String, Long> checked = new LinkedHashMap<>();
  private final Map<String, List<String>> broken = new LinkedHashMap<>();

  /**
   * @param events of each order, in the order of their arrival
   */
  CampaignAudit(CampaignBooks books, Rows rows, Map<String, List<String>> events) {
    this.books = books;
    this.rows = rows;
    this.events = events;
  }

  private void check(String invariant, long size, List<String> breaches) {
    checked.put(invariant, size);
    broken.put(invariant, breaches);
  }

  /** Looks at everything; {@code pieces} is what there was of each product at the start. */
  void run(Map<String, Long> pieces) {
    check("answers are as promised", books.calls.get(), List.copyOf(books.breaches));
    check("each key has one answer", books.decided.size(), List.copyOf(books.secondAnswers));
    check(
        "each answer has its record",
        books.decided.size(),
        List.copyOf(books.answersWithoutRecord));
    check(
        "what the client calls not done has no record",
        books.dropped.size(),
        rows.run("SELECT idempotency_key FROM idempotency_record").stream()
            .filter(books.dropped::contains)
            .toList());
    orders();
    payments();
    jobs();
    deliveries();
    events();
    stock(pieces);
    nothingStuck();
  }

  private void orders() {
    Set<String> stored =
        new TreeSet<>(
            rows.run("SELECT DISTINCT l.order_id FROM order_line l WHERE " + ofCampaign("l.sku")));
    List<String> breaches = new ArrayList<>();
    stored.stream()
        .filter(id -> !books.orders.containsKey(id))
        .forEach(id -> breaches.add("order " + id + " was the answer to nobody"));
    books.orders.keySet().stream()
        .filter(id -> !stored.contains(id))
        .forEach(id -> breaches.add("order " + id + " was answered and is not there"));
    check("each intent has one order", books.orders.size(), breaches);
    check(
        "paid orders have one payment, others none",
        stored.size(),
        rows.run(
            """
            SELECT o.id FROM customer_order o WHERE
              EXISTS (SELECT 1 FROM order_line l WHERE l.order_id = o.id AND %s)
              AND (SELECT COUNT(*) FROM payment p WHERE p.order_id = o.id AND p.status = 'APPLIED')
                <> CASE o.status WHEN 'PAID' THEN 1 ELSE 0 END"""
                .formatted(ofCampaign("l.sku"))));
    check(
        "orders end as was answered",
        books.paid.size() + books.cancelled.size(),
        Stream.concat(isNot("PAID", books.paid), isNot("CANCELLED", books.cancelled)).toList());
    check(
        "some orders are paid",
        books.paid.size(),
        books.paid.isEmpty() ? List.of("none is") : List.of());
  }

  private Stream<String> isNot(String status, Set<String> orders) {
    Set<String> all =
        Set.copyOf(rows.run("SELECT id FROM customer_order WHERE status = ?", status));
    return orders.stream()
        .filter(order -> !all.contains(order))
        .map(order -> "order " + order + " was answered as " + status);
  }

  private static String ofCampaign(String column) {
    return column
        + " IN ('"
        + String.join("', '", CampaignClients.SKUS)
        + "', '"
        + String.join("', '", CampaignClients.SCARCE)
        + "')";
  }

  private void payments() {
    Map<String, List<String>> stored =
        rows
            .run(
                "SELECT provider || ' ' || provider_ref || ' ' || status FROM payment WHERE shared_ref IS NULL")
            .stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.substring(0, each.lastIndexOf(' ')),
                    Collectors.mapping(
                        each -> each.substring(each.lastIndexOf(' ') + 1), Collectors.toList())));
    List<String> breaches = new ArrayList<>();
    books.facts.forEach(
        (name, fact) -> {
          List<String> found = stored.getOrDefault(name, List.of());
          if (found.size() > 1 || (found.isEmpty() && fact.kept)) {
            breaches.add(name + " is recorded " + found.size() + " times");
          }
          if (fact.applied && !found.equals(List.of("APPLIED"))) {
            breaches.add(name + " was answered as applied and is " + found);
          }
          if (fact.firsts.get() > 1) {
            breaches.add(name + " was called the first payment " + fact.firsts + " times");
          }
        });
    stored.keySet().stream()
        .filter(name -> !books.facts.containsKey(name))
        .forEach(name -> breaches.add(name + " was told by nobody"));
    breaches.addAll(books.reports.breaches(rows));
    check("each settled payment is kept once", books.facts.size(), breaches);
    check(
        "money is left unapplied for a reason",
        stored.values().stream().filter(statuses -> statuses.contains("UNAPPLIED")).count(),
        unappliedWithoutReason());
  }

  /** Of the reasons that are given, those which were none when the money came. */
  private List<String> unappliedWithoutReason() {
    List<String> found = new ArrayList<>();
    found.addAll(
        rows.run(
            """
            SELECT p.provider_ref || ': ' || p.reason FROM payment p
            JOIN customer_order o ON o.id = p.claimed_order_id
            WHERE p.status = 'UNAPPLIED' AND (p.reason = 'order-not-found'
              OR (p.reason = 'amount-mismatch' AND p.amount_minor = o.total_minor AND p.currency = o.currency))"""));
    found.addAll(
        rows.run(
            """
            SELECT h.provider_ref || ': the order waited' FROM order_history h
            JOIN customer_order o ON o.id = h.order_id
            JOIN inbox i ON i.message_id = h.delivery_id
            WHERE h.outcome = 'UNAPPLIED' AND h.reason = 'order-state-conflict'
              AND o.status IN ('INVENTORY_RESERVED', 'EXPIRED')
              AND {fn TIMESTAMPADD(SQL_TSI_SECOND, %d, i.received_at)} < o.expires_at"""
                .formatted(LONGEST_DELIVERY_SECONDS)));
    return found;
  }

  private void jobs() {
    Map<String, List<String>> runs =
        rows.run("SELECT job || ' ' || id FROM test_job").stream()
            .map(each -> each.split(" "))
            .collect(
                Collectors.groupingBy(
                    each -> each[0], Collectors.mapping(each -> each[1], Collectors.toList())));
    List<String> breaches = new ArrayList<>();
    runs.forEach(
        (job, ids) -> {
          if (!ids.equals(List.of(books.jobs.getOrDefault(job, "nothing")))) {
            breaches.add(
                "job %s ran as %s and was answered %s".formatted(job, ids, books.jobs.get(job)));
          }
        });
    books.jobs.keySet().stream()
        .filter(job -> !runs.containsKey(job))
        .forEach(job -> breaches.add("job " + job + " was answered and has not run"));
    check("each leased job ran once", books.jobs.size(), breaches);
  }

  private void deliveries() {
    Set<String> taken = Set.copyOf(rows.run("SELECT message_id FROM inbox"));
    check(
        "each confirmed delivery is in the inbox",
        books.deliveries.size(),
        books.deliveries.stream().filter(id -> !taken.contains(id)).toList());
    check(
        "each delivery took effect once",
        taken.size(),
        rows.run(
            """
            SELECT h.delivery_id FROM order_history h
            WHERE h.door IN ('CALLBACK', 'QUEUE') AND h.outcome <> 'DUPLICATE_DELIVERY'
            GROUP BY h.delivery_id HAVING COUNT(*) > 1"""));
  }

  private void events() {
    Map<String, String> ends =
        rows.run("SELECT o.id || ' ' || o.status FROM customer_order o").stream()
            .map(each -> each.split(" "))
            .filter(each -> books.orders.containsKey(each[0]))
            .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    List<String> breaches = new ArrayList<>();
    ends.forEach(
        (order, status) -> {
          List<String> expected =
              books.refunds.containsKey(order)
                  ? List.of("1 order.placed", "2 order.paid", "3 order.refunded")
                  : switch (status) {
                    case "PAID" -> List.of("1 order.placed", "2 order.paid");
                    case "CANCELLED" -> List.of("1 order.placed", "2 order.cancelled");
                    case "EXPIRED" -> List.of("1 order.placed", "2 order.expired");
                    default -> List.of("1 order.placed");
                  };
          List<String> arrived = events.getOrDefault(order, List.of());
          if (!arrived.stream().distinct().toList().equals(expected)) {
            breaches.add(order + " is " + status + ", and the events were " + arrived);
          }
        });
    events.keySet().stream()
        .filter(order -> !ends.containsKey(order))
        .forEach(order -> breaches.add("events of an order that is not there: " + order));
    check("events first arrive in their order", ends.size(), breaches);
  }

  /** For a run in which no two attempts to send an event overlap. */
  void eventsArriveOnce() {
    check(
        "events arrive once",
        events.size(),
        events.entrySet().stream()
            .filter(order -> Set.copyOf(order.getValue()).size() < order.getValue().size())
            .map(Object::toString)
            .toList());
  }

  private void stock(Map<String, Long> pieces) {
    List<String> breaches = new ArrayList<>();
    pieces.forEach(
        (sku, before) -> {
          long now = rows.pieces(sku);
          if (now != before) {
            breaches.add(sku + ": " + before + " have become " + now);
          }
        });
    check("stock adds up", pieces.size(), breaches);
    // Derby, whose rows are read over HTTP, keeps no count.
    if (rows instanceof JdbcRows) {
      check("reserved units are counted", pieces.size(), miscountedProducts());
    }
  }

  private List<String> miscountedProducts() {
    return rows.run(
        """
        SELECT sku FROM product p
        WHERE ordered + (SELECT COALESCE(SUM(units), 0) FROM reserved_units r WHERE r.sku = p.sku)
          <> (SELECT COALESCE(SUM(quantity), 0) FROM order_line l JOIN customer_order o ON o.id = l.order_id
              WHERE l.sku = p.sku AND o.status = 'INVENTORY_RESERVED')""");
  }

  private void nothingStuck() {
    check(
        "no key is held",
        books.requests.size(),
        rows.run("SELECT idempotency_key FROM idempotency_record WHERE state <> 'COMPLETED'"));
    check(
        "no event is left",
        events.size(),
        rows.run("SELECT id FROM outbox WHERE sent_at IS NULL OR claimed_by IS NOT NULL"));
  }

  /** Enters another look. */
  void also(String invariant, long size, List<String> breaches) {
    check(invariant, size, breaches);
  }

  /** What is wrong; empty if nothing is. */
  List<String> breaches() {
    return broken.entrySet().stream()
        .flatMap(each -> each.getValue().stream().map(what -> each.getKey() + ": " + what))
        .toList();
  }

  /** The invariants that do not hold. */
  Set<String> brokenInvariants() {
    return broken.entrySet().stream()
        .filter(each -> !each.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** One line for each invariant, and what breaks it. */
  String table() {
    StringBuilder text =
        new StringBuilder("%-45s %10s %8s%n".formatted("invariant", "checked", "broken"));
    checked.forEach(
        (invariant, size) -> {
          List<String> breaches = broken.get(invariant);
          text.append("%-45s %,10d %8d%n".formatted(invariant, size, breaches.size()));
          breaches.stream()
              .limit(SHOWN)
              .forEach(each -> text.append("    ").append(each).append('\n'));
        });
    return text.toString();
  }
}
