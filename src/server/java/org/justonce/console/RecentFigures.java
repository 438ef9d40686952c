package org.justonce.console;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.justonce.console.page.Chart;
import org.justonce.console.page.Labels;
import org.justonce.metrics.Figures;
import org.justonce.metrics.Outcomes;
import org.justonce.node.job.JobSchedule;

/**
 * How the figures of this node have gone in the last ten minutes, for the console. They are kept in
 * memory and cost the database nothing.
 */
@ApplicationScoped
public class RecentFigures {

  /** How many values of a figure are kept. */
  private static final int SAMPLES = 60;

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Map<String, String> REPEATS =
      titles(
          "api", "Duplicates stopped by the API layer",
          "domain", "Duplicates stopped by the domain layer",
          "message", "Duplicates stopped by the message layer");

  private static final Map<String, String> FIGURES =
      titles(
          "justonce_keys_running", "Running requests with a key",
          "justonce_outbox_waiting", "Events waiting to be sent",
          "justonce_outbox_oldest_waiting_seconds", "Age of the oldest waiting event in seconds",
          "justonce_message_failures", "Failed messages",
          "justonce_dead_letters", "Dead letters (counted up to 100)");

  @Inject private Figures figures;
  @Inject private Outcomes outcomes;

  private final Map<String, Deque<Double>> courses = new LinkedHashMap<>();
  private Map<String, Long> repeatsBefore = Map.of();

  private static Map<String, String> titles(String... namesAndTitles) {
    Map<String, String> titles = new LinkedHashMap<>();
    for (int i = 0; i < namesAndTitles.length; i += 2) {
      titles.put(namesAndTitles[i], namesAndTitles[i + 1]);
    }
    return titles;
  }

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Update of the console's charts", this::sample);
  }

  private synchronized void sample() {
    Map<String, Long> repeats = repeats();
    REPEATS.forEach(
        (layer, title) ->
            keep(title, repeats.getOrDefault(layer, 0L) - repeatsBefore.getOrDefault(layer, 0L)));
    FIGURES.forEach((name, title) -> keep(title, figures.now(name)));
    repeatsBefore = repeats;
  }

  private Map<String, Long> repeats() {
    return outcomes.counts().stream()
        .filter(Outcomes.Count::repeat)
        .collect(
            Collectors.groupingBy(
                count -> Labels.layerOf(count.layer()),
                Collectors.summingLong(Outcomes.Count::count)));
  }

  private void keep(String title, double value) {
    Deque<Double> course = courses.computeIfAbsent(title, any -> new ArrayDeque<>(SAMPLES));
    if (course.size() == SAMPLES) {
      course.removeFirst();
    }
    course.addLast(value);
  }

  /** A chart of each figure; none before the first look. */
  public synchronized List<Chart> charts() {
    List<Chart> charts = new ArrayList<>();
    courses.forEach(
        (title, course) -> charts.add(Chart.ofMinutes(title, INTERVAL, List.copyOf(course))));
    return charts;
  }
}
