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
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.Payment;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/**
 * Finds things by what somebody has pasted. It asks the cheapest first, and stops at the first step
 * that finds something: the whole text as an id, reference or metadata value; an amount; the
 * beginning of an id of this application; a part of any id, in any case.
 */
@ApplicationScoped
public class Search {

  /** A shorter text is no part of an id. */
  public static final int SHORTEST_PART = 4;

  /** Of each kind; no index finds a part, so these rows are read. */
  public static final int NEWEST_ROWS = 100_000;

  /** Of each kind. */
  public static final int MOST_HITS = 10;

  private static final int LONGEST = 255;
  private static final int SHORTEST_BEGINNING = 8;
  private static final String LOWEST_ID = "00000000-0000-0000-0000-000000000000";
  private static final String HIGHEST_ID = "ffffffff-ffff-ffff-ffff-ffffffffffff";

  /** What tickets and mails put around an id. */
  private static final Pattern AROUND =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}\"'`“„‘<(\\[#….]+|[\\s\\p{Z}\\p{Cf}\"'`”“’>)\\],;:….]+$");

  /** As mail programs copy an address. */
  private static final Pattern MAILBOX =
      Pattern.compile("(?i)(?:.*<|mailto:)([^<>\\s]+@[^<>\\s]+)>?");

  @Inject private Database database;
  @Inject private OrderList orders;
  @Inject private PaymentList payments;

  /**
   * What a search has found.
   *
   * @param isWhole whether the text is a whole id or value of the hits, and not a part
   * @param metadata the metadata value by which orders were found; null for none
   * @param total the amount by which orders or payments were found; null for none
   */
  public record Result(List<Hit> hits, boolean isWhole, String metadata, BigDecimal total) {}

  /**
   * What there is with this text. Waits for no lock. Transaction: required.
   *
   * @param pasted without control characters; more than 255 characters find nothing
   */
  @Transactional
  public Result find(String pasted) {
    if (pasted.length() > LONGEST) {
      return new Result(List.of(), false, null, null);
    }
    database.limitStatements();
    String bare = AROUND.matcher(pasted).replaceAll("");
    String small = Nfc.of(bare).toLowerCase(Locale.ROOT);
    List<Hit> hits = new ArrayList<>(whole(pasted, bare));
    Matcher mailbox = MAILBOX.matcher(pasted);
    for (String value :
        new LinkedHashSet<>(List.of(pasted, mailbox.matches() ? mailbox.group(1) : bare))) {
      if (hits.addAll(newest(null, value))) {
        return new Result(distinct(hits.stream()), true, value, null);
      }
    }
    if (!hits.isEmpty()) {
      return new Result(distinct(hits.stream()), true, null, null);
    }
    BigDecimal total = null;
    for (BigDecimal amount : TypedAmount.readings(bare)) {
      if (hits.addAll(Stream.concat(newest(amount, null).stream(), unapplied(amount)).toList())) {
        total = amount;
        break;
      }
    }
    // digits alone may also be a part of a reference
    if (total != null && !bare.matches("[0-9]+")) {
      return new Result(hits, true, null, total);
    }
    hits.addAll(0, parts(small));
    boolean isWhole =
        hits.stream()
            .anyMatch(hit -> bare.equalsIgnoreCase(hit.name()) || bare.equalsIgnoreCase(hit.id()));
    return new Result(distinct(hits.stream()), isWhole, null, total);
  }

  private List<Hit> whole(String pasted, String bare) {
    List<Hit> hits = inAll(table -> whole(table, pasted));
    if (hits.isEmpty() && !bare.equals(pasted)) {
      hits = inAll(table -> whole(table, bare));
    }
    // nobody hears capitals on the telephone
    String capitals = bare.toUpperCase(Locale.ROOT);
    return hits.isEmpty() && !capitals.equals(bare)
        ? inAll(table -> table.kind() == Hit.Kind.ORDER ? whole(table, capitals) : Stream.empty())
        : hits;
  }

  private List<Hit> parts(String text) {
    List<Hit> hits =
        isBeginningOfAnId(text)
            ? withoutEventsOfOthers(inAll(table -> beginning(table, text)))
            : List.of();
    return hits.isEmpty() && text.length() >= SHORTEST_PART
        ? inAll(table -> part(table, text))
        : hits;
  }

  /** A customer who has paid another amount than the total quotes that one. */
  private Stream<Hit> unapplied(BigDecimal amount) {
    return payments
        .page(
            new PaymentList.Filter(
                Payment.Status.UNAPPLIED, null, null, null, amount, Span.ALWAYS, false),
            new Paging(Sort.NEWEST, null, MOST_HITS))
        .stream()
        .map(
            row ->
                new Hit(
                    Hit.Kind.PAYMENT,
                    row.id(),
                    row.provider(),
                    row.providerRef(),
                    row.status().name(),
                    row.at()));
  }

  /** The newest orders with a total or a metadata value; the other is null. */
  private List<Hit> newest(BigDecimal total, String metadata) {
    return orders
        .page(
            new OrderList.Filter(TenantScope.ALL, null, null, null, total, metadata, Span.ALWAYS),
            new Paging(Sort.NEWEST, null, MOST_HITS))
        .stream()
        .map(
            row ->
                new Hit(
                    Hit.Kind.ORDER,
                    row.id(),
                    row.tenant(),
                    row.reference(),
                    row.status().name(),
                    row.at()))
        .toList();
  }

  /** The id of an event begins like that of its order. */
  private static List<Hit> withoutEventsOfOthers(List<Hit> hits) {
    List<Hit> others = hits.stream().filter(hit -> hit.kind() != Hit.Kind.EVENT).toList();
    return others.isEmpty() ? hits : others;
  }

  private static List<Hit> inAll(Function<Searched, Stream<Hit>> look) {
    return distinct(
        Searched.ALL.stream()
            .filter(
                table ->
                    CurrentCaller.get().isAtLeast(Roles.OPS)
                        || Owned.ofTable(table.table()).isPresent())
            .flatMap(table -> look.apply(table).limit(MOST_HITS))
            .filter(hit -> hit.id() != null));
  }

  private static List<Hit> distinct(Stream<Hit> all) {
    Map<List<Object>, Hit> hits = new LinkedHashMap<>();
    all.forEach(hit -> hits.putIfAbsent(hit.identity(), hit));
    return List.copyOf(hits.values());
  }

  private Stream<Hit> whole(Searched table, String text) {
    Set<String> forms = new LinkedHashSet<>(Nfc.stored(text));
    forms.add(Identifiers.inSmallLetters(text));
    return table.whole().stream()
        .flatMap(
            condition ->
                forms.stream()
                    .flatMap(form -> read(table, rows -> rows + " AND " + condition, form)));
  }

  private static boolean isBeginningOfAnId(String text) {
    return text.length() >= SHORTEST_BEGINNING
        && text.length() < LOWEST_ID.length()
        && Identifiers.isWellFormed(text + LOWEST_ID.substring(text.length()));
  }

  /** Both bounds are whole ids, since a collation may pass over hyphens. */
  private Stream<Hit> beginning(Searched table, String text) {
    return table.whole().contains(Searched.BY_ID)
        ? read(
            table,
            rows -> rows + " AND id >= ? AND id <= ?",
            text + LOWEST_ID.substring(text.length()),
            text + HIGHEST_ID.substring(text.length()))
        : Stream.empty();
  }

  private Stream<Hit> part(Searched table, String text) {
    String pattern = "%" + text.replaceAll("[!%_]", "!$0") + "%";
    UnaryOperator<String> rows =
        visible ->
            "(SELECT %s FROM %s ORDER BY %s DESC FETCH FIRST %s ROWS ONLY) newest WHERE %s"
                .formatted(
                    table.names(),
                    visible,
                    table.newest(),
                    NEWEST_ROWS,
                    table.parts().stream()
                        .map("LOWER(%s) LIKE ? ESCAPE '!'"::formatted)
                        .collect(Collectors.joining(" OR ")));
    return read(table, rows, Collections.nCopies(table.parts().size(), pattern).toArray());
  }

  /** The table with a first condition, for each way in which a row can be the caller's. */
  private static Stream<String> visible(Searched table) {
    List<String> conditions =
        CurrentCaller.scope().isAll()
            ? List.of("1 = 1")
            : Owned.ofTable(table.table()).orElseThrow().conditions();
    return conditions.stream().map(condition -> table.table() + " WHERE " + condition);
  }

  private Stream<Hit> read(Searched table, UnaryOperator<String> narrowing, Object... values) {
    return visible(table).flatMap(rows -> query(table, narrowing.apply(rows), values));
  }

  private Stream<Hit> query(Searched table, String rows, Object... values) {
    String sql =
        "SELECT %s FROM %s FETCH FIRST %s ROWS ONLY%s"
            .formatted(table.columns(), rows, MOST_HITS, database.withoutWaiting());
    SqlQuery.RowReader<Hit> reader =
        row ->
            new Hit(
                table.kind(),
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                StoredInstant.of(row.getTimestamp(5)));
    return database
        .read(
            new SqlQuery<>(sql, reader),
            Stream.concat(CurrentCaller.scope().only().stream(), Stream.of(values)).toArray())
        .stream();
  }
}
