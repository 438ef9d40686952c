package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.justonce.fixture.UncheckedIo;

/** What nodes write to standard output and to their log files from a fault on. */
public final class IncidentLog {

  private static final int MAX_LINES = 50;

  /** The classes that tests add to the WAR log lines of their own. */
  private static final String OF_THE_TEST = "org.justonce.it.archive.";

  private final List<Start> starts;

  private record Start(AppServer server, int inConsole, int inFile) {
    List<String> outputs() {
      return List.of(server.console().substring(inConsole), file(server).substring(inFile));
    }
  }

  /** Begins to watch. Call it before the fault. */
  public IncidentLog(List<Site> nodes) {
    starts =
        nodes.stream()
            .map(Site::server)
            .map(server -> new Start(server, server.console().length(), file(server).length()))
            .toList();
  }

  /** Waits until each node has logged that an outage has begun. */
  public void awaitOutageOf(String system) {
    for (Start start : starts) {
      await().until(() -> start.outputs().get(0).contains(system + " is unavailable: "));
    }
  }

  /**
   * Waits until each node has logged the end of the outage, and checks that the outage is short to
   * read, with its cause and duration, on standard output and in the file.
   *
   * @param system the subject of the lines, such as "The database"
   */
  public void assertShortOutageOf(String system, String fault) {
    Pattern end = Pattern.compile(system + " is available again after [0-9]+ s");
    for (Start start : starts) {
      await("the end of the outage is logged, " + fault)
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () ->
                  assertThat(start.outputs())
                      .allSatisfy(
                          output ->
                              assertThat(end.matcher(output).results().count())
                                  .as(output)
                                  .isPositive()
                                  .isEqualTo(
                                      output.split(system + " is unavailable: ").length - 1)));
      for (String output : start.outputs()) {
        List<String> lines = output.lines().filter(line -> !line.contains(OF_THE_TEST)).toList();
        System.out.printf("%s, %s: %d log lines%n", system, fault, lines.size());
        assertThat(lines).as("%s:%n%s", fault, output).hasSizeLessThan(MAX_LINES);
      }
    }
  }

  private static String file(AppServer server) {
    return UncheckedIo.get(() -> Files.readString(server.logFile()));
  }
}
