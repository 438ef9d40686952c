package org.justonce.accounting.journal;

import java.time.LocalDate;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.TimeParameter;
import org.justonce.paging.QueryParameter;

/**
 * Selects journal entries. A null field selects all.
 *
 * @param isAllocated whether the entries belong to an order
 * @param valueFrom the first value date; entries without one are left out, as with {@code valueTo}
 */
public record JournalSelection(
    LocalDate from,
    LocalDate to,
    TenantScope tenant,
    String provider,
    String currency,
    EntryKind kind,
    Boolean isAllocated,
    EntryCategory category,
    LocalDate valueFrom,
    LocalDate valueTo,
    JournalCursor after) {

  public static JournalSelection of(ReportPeriod days) {
    return new JournalSelection(
        days.from(), days.to(), days.tenant(), null, null, null, null, null, null, null, null);
  }

  JournalSelection withDefaultEnd(LocalDate day) {
    return new JournalSelection(
        from,
        to == null ? day : to,
        tenant,
        provider,
        currency,
        kind,
        isAllocated,
        category,
        valueFrom,
        valueTo,
        after);
  }

  /**
   * Reads the query parameters of a list. The days are those of {@link ReportPeriod#read}, but a
   * cursor needs no first day, and neither do the few unallocated entries. With a value date, the
   * days are not limited. Without a last day, the list goes on to the open day, even if that lies
   * ahead.
   *
   * @param parameters returns the value for a name, or null
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  public static JournalSelection read(UnaryOperator<String> parameters, TenantScope tenant) {
    Function<String, LocalDate> day = name -> TimeParameter.day(name, parameters.apply(name));
    LocalDate firstOfPeriod =
        day.apply("valueFrom") == null && day.apply("valueTo") == null
            ? ReportPeriod.read(parameters.apply("from"), parameters.apply("to"), tenant).from()
            : day.apply("from");
    TimeParameter.requireInOrder("from", day.apply("from"), "to", day.apply("to"));
    TimeParameter.requireInOrder(
        "valueFrom", day.apply("valueFrom"), "valueTo", day.apply("valueTo"));
    JournalCursor after = QueryParameter.cursor(parameters.apply("after"), JournalCursor::decode);
    Boolean isAllocated = QueryParameter.truth("allocated", parameters.apply("allocated"));
    String currency = QueryParameter.text("currency", parameters.apply("currency"));
    return new JournalSelection(
        after != null || Boolean.FALSE.equals(isAllocated) ? day.apply("from") : firstOfPeriod,
        day.apply("to"),
        tenant,
        QueryParameter.text("provider", parameters.apply("provider")),
        currency == null ? null : currency.toUpperCase(Locale.ROOT),
        QueryParameter.name("kind", parameters.apply("kind"), EntryKind.class),
        isAllocated,
        QueryParameter.name("category", parameters.apply("category"), EntryCategory.class),
        day.apply("valueFrom"),
        day.apply("valueTo"),
        after);
  }
}
