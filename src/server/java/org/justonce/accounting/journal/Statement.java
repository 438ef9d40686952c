package org.justonce.accounting.journal;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A period's figures in one currency, in minor units. */
public record Statement(String currency, List<JournalTotal> totals) {

  /** One statement for each currency that has entries in the period, or money to show. */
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

  /** The providers that have entries in the period or for it, or unallocated money. */
  public List<String> providers() {
    return totals.stream()
        .filter(
            total ->
                total.day() != null
                    || total.figure() == StatementFigure.BOOKED_LATER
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

  /** The figures to show. Some are left out unless they say something. */
  public List<StatementFigure> figures() {
    return Stream.of(StatementFigure.values()).filter(this::isShown).toList();
  }

  private boolean isShown(StatementFigure figure) {
    return switch (figure) {
      case UNKNOWN_PAYMENTS_BEFORE -> false;
      case REALLOCATED -> providers().stream().anyMatch(each -> sum(figure, each).signum() != 0);
      case UNKNOWN_PAYMENTS ->
          totals.stream()
              .anyMatch(total -> total.figure() == figure && total.amountMinor().signum() != 0);
      case NOT_CAPTURED, BOOKED_LATER, OF_EARLIER_DAYS ->
          totals.stream().anyMatch(total -> total.figure() == figure);
      case NET_BY_VALUE_DATE ->
          isShown(StatementFigure.BOOKED_LATER) || isShown(StatementFigure.OF_EARLIER_DAYS);
      default -> true;
    };
  }

  public BigInteger total(StatementFigure figure) {
    return sumOf(figure, any -> true);
  }

  public BigInteger sum(StatementFigure figure, String provider) {
    return sumOf(figure, total -> Objects.equals(provider, total.provider()));
  }

  public BigInteger sumOfDay(StatementFigure figure, LocalDate day) {
    return sumOf(figure, total -> day.equals(total.day()));
  }

  private BigInteger sumOf(StatementFigure figure, Predicate<JournalTotal> isIncluded) {
    return totals.stream()
        .filter(isIncluded)
        .map(total -> total.amountMinor().multiply(BigInteger.valueOf(figure.signOf(total))))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
