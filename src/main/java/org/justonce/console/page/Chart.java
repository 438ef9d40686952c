package org.justonce.console.page;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.application.BusinessTime;

/**
 * Courses of a figure, to be drawn and to be read as a table.
 *
 * @param figures what is worth knowing of them
 * @param axis what the labels are
 * @param courses the first is the main one; none has more values than there are labels
 */
public record Chart(
    String title, List<Figure> figures, String axis, List<String> labels, List<Course> courses) {

  private static final int HOURS = 24;

  /** A number with its label. */
  public record Figure(String label, String value) {}

  /**
   * One line of a chart.
   *
   * @param values {@code NaN} where it was not known
   */
  public record Course(String name, List<Double> values) {

    private String textAt(int place) {
      return place < values.size() ? number(values.get(place)) : "–";
    }

    private String sumOfFirst(int places) {
      return number(values.stream().limit(places).mapToDouble(Double::doubleValue).sum());
    }
  }

  /**
   * Of values that were taken up to now.
   *
   * @param step between two of them
   * @param values one or more, the oldest first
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
            new Figure("Now", number(values.get(values.size() - 1))),
            new Figure("Peak", number(peak))),
        "Minutes ago",
        IntStream.range(0, values.size())
            .mapToObj(place -> step.multipliedBy(values.size() - 1L - place))
            .map(ago -> String.format(Locale.ROOT, "%d:%02d", ago.toMinutes(), ago.toSecondsPart()))
            .toList(),
        List.of(new Course("Value", values)));
  }

  /**
   * Of days by hour. They are compared in the hours that are over on the first of them.
   *
   * @param isRunning whether the last hour of the first day has not ended
   */
  public static Chart ofDays(String title, List<Course> days, boolean isRunning) {
    Course first = days.get(0);
    int whole = first.values().size() - (isRunning ? 1 : 0);
    List<Figure> figures = new ArrayList<>();
    if (isRunning) {
      figures.add(new Figure("This hour", first.textAt(whole)));
    }
    if (whole > 0) {
      String until = isRunning ? " by " + hour(whole) : "";
      days.forEach(day -> figures.add(new Figure(day.name() + until, day.sumOfFirst(whole))));
    }
    return new Chart(
        title,
        figures,
        BusinessTime.titled("Hour"),
        IntStream.range(0, HOURS).mapToObj(Chart::hour).toList(),
        days);
  }

  private static String hour(int hour) {
    return String.format(Locale.ROOT, "%02d:00", hour);
  }

  /** The figures as one text, for screen readers. */
  public String summary() {
    return figures.stream()
        .map(one -> one.label() + " " + one.value())
        .collect(Collectors.joining(", "));
  }

  /** For each label: the label, then the value of each course. */
  public List<List<String>> rows() {
    return IntStream.range(0, labels.size())
        .mapToObj(
            place ->
                Stream.concat(
                        Stream.of(labels.get(place)),
                        courses.stream().map(course -> course.textAt(place)))
                    .toList())
        .toList();
  }

  /** As Chart.js takes it; the console's script adds the colours. */
  public String json() {
    JsonArrayBuilder datasets = JSON.createArrayBuilder();
    for (Course course : courses) {
      JsonArrayBuilder data = JSON.createArrayBuilder();
      course
          .values()
          .forEach(value -> data.add(value.isNaN() ? JsonValue.NULL : JSON.createValue(value)));
      datasets.add(JSON.createObjectBuilder().add("label", course.name()).add("data", data));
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

  /** With up to one decimal. */
  private static String number(double value) {
    if (Double.isNaN(value)) {
      return "unknown";
    }
    return String.format(Locale.ENGLISH, value == Math.rint(value) ? "%,.0f" : "%,.1f", value);
  }
}
