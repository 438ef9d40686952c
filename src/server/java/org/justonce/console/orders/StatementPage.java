package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.journal.JournalRange;
import org.justonce.accounting.journal.JournalSelection;
import org.justonce.accounting.journal.Statement;
import org.justonce.accounting.journal.StatementFigure;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.console.page.Chart;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;

/** The console's statement of a period: the journal's sums by currency and provider. */
@Named("statement")
@RequestScoped
public class StatementPage {

  @Inject private JournalQueries journal;

  private JournalRange range;
  private List<Statement> statements = List.of();
  private List<Chart> charts = List.of();

  public void load() {
    range = ConsolePage.searchOrShowError(() -> journal.range(JournalSelection.of(period())), null);
    if (range != null) {
      ReportPeriod period = period();
      statements = journal.statements(period);
      charts =
          statements.stream()
              .filter(statement -> !statement.days().isEmpty())
              .map(
                  statement ->
                      DailyChart.of(
                          statement.currency() + " by day",
                          statement,
                          period,
                          StatementFigure.RECEIVED,
                          StatementFigure.REFUNDED,
                          StatementFigure.DISPUTED))
              .toList();
    }
  }

  /** Without a first day, the period begins with the month of its last day. */
  private static ReportPeriod period() {
    String from = PageParameters.text("from");
    ReportPeriod days = ReportPeriod.read(from, PageParameters.text("to"), PageParameters.tenant());
    return from == null
        ? new ReportPeriod(days.to().withDayOfMonth(1), days.to(), days.tenant())
        : days;
  }

  /** Returns null if the URL's parameters were rejected, or if the journal is not ready. */
  public JournalRange getRange() {
    return range;
  }

  public List<Statement> getStatements() {
    return statements;
  }

  /** The only provider needs no column beside the total. */
  public List<String> providerColumns(Statement statement) {
    return statement.providers().size() == 1 ? List.of() : statement.providers();
  }

  /** The providers of all columns of figures. The first is empty, and stands for the total. */
  public List<String> columns(Statement statement) {
    return Stream.concat(Stream.of(""), providerColumns(statement).stream()).toList();
  }

  public List<Chart> getCharts() {
    return charts;
  }

  /** The URL of all of the period's entries. */
  public String getJournalUrl() {
    return journalUrl(StatementFigure.NET.parameters(period()));
  }

  /** The URL of the entries that add up to a figure. An empty provider stands for all. */
  public String urlOf(StatementFigure figure, String currency, String provider) {
    Map<String, String> parameters = figure.parameters(period());
    parameters.put("currency", currency);
    parameters.put("provider", provider.isEmpty() ? null : provider);
    return journalUrl(parameters);
  }

  private static String journalUrl(Map<String, String> parameters) {
    parameters.put("tenant", PageParameters.text("tenant"));
    return parameters.entrySet().stream()
        .filter(parameter -> parameter.getValue() != null)
        .map(parameter -> PageUrls.parameter(parameter.getKey(), parameter.getValue()))
        .collect(Collectors.joining("&", "journal.xhtml?", ""));
  }
}
