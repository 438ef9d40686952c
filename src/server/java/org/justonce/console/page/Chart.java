package org.justonce.console.page;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;

/**
 * A line chart, which can also be shown as a table.
 *
 * @param figures the summary values, such as the peak
 * @param axis the title of the x-axis
 * @param lines the data series, main series first; each has at most one value per x-axis label
 */
public record Chart(
    String title, List<Figure> figures, String axis, List<String> labels, List<Line> lines) {

  private static final int HOURS = 24;

  public record Figure(String label, String value) {}

  /**
   * One line of a chart, in which {@code NaN} marks a missing value.
   *
   * @param decimals how many the table shows; 0 for at most one
   */
  public record Line(String name, List<Double> values, int decimals) {

    public Line(String name, List<Double> values) {
      this(name, values, 0);
    }

    private String textAt(int index) {
      if (index >= values.size()) {
        return "–";
      }
      return decimals == 0
          ? formatNumber(values.get(index))
          : String.format(Locale.ENGLISH, "%,." + decimals + "f", values.get(index));
    }

    private String sumOfFirst(int count) {
      return formatNumber(values.stream().limit(count).mapToDouble(Double::doubleValue).sum());
    }
  }

  /**
   * Creates a chart of samples that end at the current time.
   *
   * @param step the time between two samples
   * @param values at least one sample, oldest first
   */
  public static Chart ofMinutes(String title, Duration step, List<Double> values) {
    double peak =
        values.stream()
            .mapToDouble(Double::doubleValue)
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN);
    return new Chart(
        title,
        List.of(
            new Figure("Now", formatNumber(values.get(values.size() - 1))),
            new Figure("Peak", formatNumber(peak))),
        "Minutes ago",
        IntStream.range(0, values.size())
            .mapToObj(index -> step.multipliedBy(values.size() - 1L - index))
            .map(ago -> String.format(Locale.ROOT, "%d:%02d", ago.toMinutes(), ago.toSecondsPart()))
            .toList(),
        List.of(new Line("Value", values)));
  }

  /**
   * Creates a chart that compares days by hour. The totals cover the first day's completed hours.
   *
   * @param isLastHourPartial whether the first day's last hour is still in progress
   */
  public static Chart ofDays(String title, List<Line> days, boolean isLastHourPartial) {
    Line first = days.get(0);
    int completedHours = first.values().size() - (isLastHourPartial ? 1 : 0);
    List<Figure> figures = new ArrayList<>();
    if (isLastHourPartial) {
      figures.add(new Figure("This hour", first.textAt(completedHours)));
    }
    if (completedHours > 0) {
      String until = isLastHourPartial ? " by " + formatHour(completedHours) : "";
      days.forEach(
          day -> figures.add(new Figure(day.name() + until, day.sumOfFirst(completedHours))));
    }
    return new Chart(
        title,
        figures,
        BusinessTime.withZoneName("Hour"),
        IntStream.range(0, HOURS).mapToObj(Chart::formatHour).toList(),
        days);
  }

  private static String formatHour(int hour) {
    return String.format(Locale.ROOT, "%02d:00", hour);
  }

  /** The figures as one text, for screen readers. */
  public String summary() {
    return figures.stream()
        .map(figure -> figure.label() + " " + figure.value())
        .collect(Collectors.joining(", "));
  }

  /** Returns the table's rows: each label, followed by the value of each line. */
  public List<List<String>> rows() {
    return IntStream.range(0, labels.size())
        .mapToObj(
            index ->
                Stream.concat(
                        Stream.of(labels.get(index)),
                        lines.stream().map(line -> line.textAt(index)))
                    .toList())
        .toList();
  }

  /** Returns the Chart.js configuration. The console's script adds the colours. */
  public String json() {
    JsonArrayBuilder datasets = JSON.createArrayBuilder();
    for (Line line : lines) {
      JsonArrayBuilder data = JSON.createArrayBuilder();
      line.values()
          .forEach(value -> data.add(value.isNaN() ? JsonValue.NULL : JSON.createValue(value)));
      datasets.add(JSON.createObjectBuilder().add("label", line.name()).add("data", data));
    }
    return JSON.createObjectBuilder()
        .add("type", "line")
        .add("axis", axis)
        .add(
            "data",
            JSON.createObjectBuilder()
                .add("labels", JSON.createArrayBuilder(labels))
                .add("datasets", datasets))
        .build()
        .toString();
  }

  /** Formats a value with at most one decimal. */
  private static String formatNumber(double value) {
    if (Double.isNaN(value)) {
      return "unknown";
    }
    return String.format(Locale.ENGLISH, value == Math.rint(value) ? "%,.0f" : "%,.1f", value);
  }
}
