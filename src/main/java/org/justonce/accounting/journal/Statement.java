package org.justonce.accounting.journal;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A period's figures in one currency, in minor units, as {@link JournalQueries#totals} gives. */
public record Statement(String currency, List<JournalTotal> totals) {

  /** One statement for each currency that has entries in the period, or unallocated money. */
  public static List<Statement> byCurrency(List<JournalTotal> totals) {
    return totals.stream()
        .map(JournalTotal::currency)
        .distinct()
        .sorted()
        .map(
            currency ->
                new Statement(
                    currency,
                    totals.stream().filter(total -> total.currency().equals(currency)).toList()))
        .filter(statement -> !statement.providers().isEmpty() || !statement.days().isEmpty())
        .toList();
  }

  /** The providers that have entries in the period, or unallocated money. */
  public List<String> providers() {
    return totals.stream()
        .filter(
            total ->
                total.day() != null
                    || sum(StatementFigure.UNALLOCATED_AT_START, total.provider()).signum() != 0)
        .map(JournalTotal::provider)
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .toList();
  }

  /** The days that have entries. */
  public List<LocalDate> days() {
    return totals.stream().map(JournalTotal::day).filter(Objects::nonNull).distinct().toList();
  }

  /** All figures, except for the money from or to elsewhere if there is none. */
  public List<StatementFigure> figures() {
    return Stream.of(StatementFigure.values())
        .filter(
            figure ->
                figure != StatementFigure.REALLOCATED
                    || providers().stream().anyMatch(each -> sum(figure, each).signum() != 0))
        .toList();
  }

  public BigInteger total(StatementFigure figure) {
    return sumOf(figure::includes);
  }

  public BigInteger sum(StatementFigure figure, String provider) {
    return sumOf(total -> figure.includes(total) && provider.equals(total.provider()));
  }

  public BigInteger sumOfDay(StatementFigure figure, LocalDate day) {
    return sumOf(total -> figure.includes(total) && day.equals(total.day()));
  }

  private BigInteger sumOf(Predicate<JournalTotal> isIncluded) {
    return totals.stream()
        .filter(isIncluded)
        .map(JournalTotal::amountMinor)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
