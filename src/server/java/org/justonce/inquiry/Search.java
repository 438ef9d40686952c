package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.business.TenantScope;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.json.Nfc;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.query.OrderList;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.Payment;
import org.justonce.platform.Database;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * The console's global search. It tries the cheapest step first and stops at the first with a hit:
 * an exact id, order number, payment reference or metadata value; an amount; a prefix of a UUID; a
 * case-insensitive substring of any id.
 */
@ApplicationScoped
public class Search {

  /** The minimum length of a substring search. */
  public static final int MIN_SUBSTRING_LENGTH = 4;

  /** A substring search has no index, so it scans only this many newest rows of each table. */
  public static final int MAX_SCANNED_ROWS = 100_000;

  /** The maximum number of hits per table. */
  public static final int MAX_HITS = 10;

  private static final int MAX_INPUT_LENGTH = 255;
  private static final int MIN_PREFIX_LENGTH = 8;
  private static final String LOWEST_ID = "00000000-0000-0000-0000-000000000000";
  private static final String HIGHEST_ID = "ffffffff-ffff-ffff-ffff-ffffffffffff";

  /** Quotes, brackets and spaces that are copied along with an id from a ticket or email. */
  private static final Pattern PADDING =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}\"'`“„‘<(\\[#….]+|[\\s\\p{Z}\\p{Cf}\"'`”“’>)\\],;:….]+$");

  /** An email address with a display name or "mailto:". */
  private static final Pattern WRAPPED_EMAIL =
      Pattern.compile("(?i)(?:.*<|mailto:)([^<>\\s]+@[^<>\\s]+)>?");

  @Inject private Database database;
  @Inject private OrderList orders;
  @Inject private PaymentList payments;

  /**
   * The result of a search.
   *
   * @param isExact whether the match is exact, rather than a prefix or substring
   * @param metadata the metadata value by which orders were found; null for none
   * @param total the amount by which orders or payments were found; null for none
   */
  public record Result(List<SearchHit> hits, boolean isExact, String metadata, BigDecimal total) {}

  /**
   * Searches for the operator's input. Waits for no lock. Transaction: required.
   *
   * @param input without control characters; more than 255 characters find nothing
   */
  @Transactional
  public Result find(String input) {
    if (input.length() > MAX_INPUT_LENGTH) {
      return new Result(List.of(), false, null, null);
    }
    database.limitStatements();
    String trimmed = PADDING.matcher(input).replaceAll("");
    String lowerCase = Nfc.normalize(trimmed).toLowerCase(Locale.ROOT);
    List<SearchHit> hits = new ArrayList<>(findExact(input, trimmed));
    Matcher email = WRAPPED_EMAIL.matcher(input);
    for (String value :
        new LinkedHashSet<>(List.of(input, email.matches() ? email.group(1) : trimmed))) {
      if (hits.addAll(findOrders(null, value))) {
        return new Result(distinct(hits.stream()), true, value, null);
      }
    }
    if (!hits.isEmpty()) {
      return new Result(distinct(hits.stream()), true, null, null);
    }
    BigDecimal total = null;
    for (BigDecimal amount : AmountParser.parse(trimmed)) {
      if (hits.addAll(
          Stream.concat(findOrders(amount, null).stream(), findUnapplied(amount)).toList())) {
        total = amount;
        break;
      }
    }
    // A plain number may also be part of a reference, so the search continues.
    if (total != null && !trimmed.matches("[0-9]+")) {
      return new Result(hits, true, null, total);
    }
    hits.addAll(0, findPartial(lowerCase));
    boolean isExact =
        hits.stream()
            .anyMatch(
                hit -> trimmed.equalsIgnoreCase(hit.name()) || trimmed.equalsIgnoreCase(hit.id()));
    return new Result(distinct(hits.stream()), isExact, null, total);
  }

  private List<SearchHit> findExact(String input, String trimmed) {
    List<SearchHit> hits = inAllTables(table -> findExact(table, input));
    if (hits.isEmpty() && !trimmed.equals(input)) {
      hits = inAllTables(table -> findExact(table, trimmed));
    }
    // An order reference that was dictated is often typed in lower case.
    String upperCase = trimmed.toUpperCase(Locale.ROOT);
    return hits.isEmpty() && !upperCase.equals(trimmed)
        ? inAllTables(
            table ->
                table.kind() == SearchHit.Kind.ORDER ? findExact(table, upperCase) : Stream.empty())
        : hits;
  }

  private List<SearchHit> findPartial(String text) {
    List<SearchHit> hits =
        isUuidPrefix(text)
            ? preferNonEvents(inAllTables(table -> findPrefix(table, text)))
            : List.of();
    return hits.isEmpty() && text.length() >= MIN_SUBSTRING_LENGTH
        ? inAllTables(table -> findSubstring(table, text))
        : hits;
  }

  /** Finds payments not applied to an order: a customer who paid a wrong amount quotes it. */
  private Stream<SearchHit> findUnapplied(BigDecimal amount) {
    return payments
        .page(
            new PaymentList.Filter(
                Payment.Status.UNAPPLIED, null, null, null, amount, TimeRange.UNBOUNDED, false),
            new Paging(Sort.NEWEST, null, MAX_HITS))
        .stream()
        .map(
            row ->
                new SearchHit(
                    SearchHit.Kind.PAYMENT,
                    row.id(),
                    row.provider(),
                    row.storedRef(),
                    row.status().name(),
                    row.at()));
  }

  /** Finds the newest orders by total or by metadata value; pass null for the other. */
  private List<SearchHit> findOrders(BigDecimal total, String metadata) {
    return orders
        .page(
            new OrderList.Filter(
                TenantScope.ALL, null, null, null, total, metadata, TimeRange.UNBOUNDED),
            new Paging(Sort.NEWEST, null, MAX_HITS))
        .stream()
        .map(
            row ->
                new SearchHit(
                    SearchHit.Kind.ORDER,
                    row.id(),
                    row.tenant(),
                    row.reference(),
                    row.status().name(),
                    row.at()))
        .toList();
  }

  /** Drops events if there are other hits, since an event's id starts like its order's id. */
  private static List<SearchHit> preferNonEvents(List<SearchHit> hits) {
    List<SearchHit> others =
        hits.stream().filter(hit -> hit.kind() != SearchHit.Kind.EVENT).toList();
    return others.isEmpty() ? hits : others;
  }

  private static List<SearchHit> inAllTables(Function<SearchTable, Stream<SearchHit>> search) {
    return distinct(
        SearchTable.ALL.stream()
            .filter(
                table ->
                    CurrentCaller.get().isAtLeast(Roles.OPS)
                        || TenantTable.ofTable(table.table()).isPresent())
            .flatMap(table -> search.apply(table).limit(MAX_HITS))
            .filter(hit -> hit.id() != null));
  }

  private static List<SearchHit> distinct(Stream<SearchHit> all) {
    Map<List<Object>, SearchHit> hits = new LinkedHashMap<>();
    all.forEach(hit -> hits.putIfAbsent(hit.deduplicationKey(), hit));
    return List.copyOf(hits.values());
  }

  private Stream<SearchHit> findExact(SearchTable table, String text) {
    Set<String> spellings = new LinkedHashSet<>(Nfc.storedForms(text));
    spellings.add(Identifiers.inSmallLetters(text));
    return table.exactConditions().stream()
        .flatMap(
            condition ->
                spellings.stream()
                    .flatMap(
                        spelling -> read(table, from -> from + " AND " + condition, spelling)));
  }

  private static boolean isUuidPrefix(String text) {
    return text.length() >= MIN_PREFIX_LENGTH
        && text.length() < LOWEST_ID.length()
        && Identifiers.isWellFormed(text + LOWEST_ID.substring(text.length()));
  }

  /** Both bounds are complete UUIDs, because a collation may ignore hyphens. */
  private Stream<SearchHit> findPrefix(SearchTable table, String text) {
    return table.exactConditions().contains(SearchTable.BY_ID)
        ? read(
            table,
            from -> from + " AND id >= ? AND id <= ?",
            text + LOWEST_ID.substring(text.length()),
            text + HIGHEST_ID.substring(text.length()))
        : Stream.empty();
  }

  private Stream<SearchHit> findSubstring(SearchTable table, String text) {
    String pattern = "%" + text.replaceAll("[!%_]", "!$0") + "%";
    UnaryOperator<String> from =
        visibleRows ->
            "(SELECT %s FROM %s ORDER BY %s DESC FETCH FIRST %s ROWS ONLY) newest WHERE %s"
                .formatted(
                    table.columnNames(),
                    visibleRows,
                    table.recencyColumn(),
                    MAX_SCANNED_ROWS,
                    table.substringColumns().stream()
                        .map("LOWER(%s) LIKE ? ESCAPE '!'"::formatted)
                        .collect(Collectors.joining(" OR ")));
    return read(
        table, from, Collections.nCopies(table.substringColumns().size(), pattern).toArray());
  }

  /** Returns "table WHERE condition" for each way in which the caller can own a row. */
  private static Stream<String> visibleFromClauses(SearchTable table) {
    List<String> conditions =
        CurrentCaller.scope().isAll()
            ? List.of("1 = 1")
            : TenantTable.ofTable(table.table()).orElseThrow().ownershipConditions();
    return conditions.stream().map(condition -> table.table() + " WHERE " + condition);
  }

  private Stream<SearchHit> read(
      SearchTable table, UnaryOperator<String> addCondition, Object... values) {
    return visibleFromClauses(table)
        .flatMap(from -> query(table.kind(), table.columns(), addCondition.apply(from), values))
        .flatMap(
            hit ->
                table.equals(SearchTable.DIVIDED_REVERSALS) && hit.id() != null
                    ? findPaymentOf(hit)
                    : Stream.of(hit));
  }

  /** Points the hit of a divided refund or dispute at a payment, whose page shows the receipt. */
  private Stream<SearchHit> findPaymentOf(SearchHit reversal) {
    String columns =
        TenantTable.visiblePaymentOfReversal(CurrentCaller.scope())
            + ", provider, back_ref, state, told_at";
    return query(SearchHit.Kind.PAYMENT, columns, "money_back WHERE id = ?", reversal.id());
  }

  private Stream<SearchHit> query(
      SearchHit.Kind kind, String columns, String from, Object... values) {
    String sql =
        "SELECT %s FROM %s FETCH FIRST %s ROWS ONLY%s"
            .formatted(columns, from, MAX_HITS, database.withoutWaiting());
    SqlQuery.RowReader<SearchHit> reader =
        row ->
            new SearchHit(
                kind,
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                StoredInstant.of(row.getTimestamp(5)));
    return database
        .read(
            sql,
            reader,
            Stream.concat(CurrentCaller.scope().singleTenant().stream(), Stream.of(values))
                .toArray())
        .stream();
  }
}
