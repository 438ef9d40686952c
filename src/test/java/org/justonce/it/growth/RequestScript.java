package org.justonce.it.growth;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.fixture.Rows;
import org.justonce.fixture.UncheckedIo;

/** The requests of the growth test, read from {@code growth.txt}, which explains its own format. */
final class RequestScript {

  static final Path FILE = Path.of("src/test/resources/growth.txt");

  private static final Pattern VARIABLE = Pattern.compile("\\$\\w+");
  private static final Pattern REQUEST = Pattern.compile("(?:(\\d+) )?([A-Z]+) (\\S+) *(.*)");

  private final Rows rows;
  private final Map<String, String> definitions = new HashMap<>();
  private final List<Request> requests = new ArrayList<>();

  /**
   * A request, with its variables not yet replaced.
   *
   * @param status the expected HTTP status, or null for any success
   */
  record Request(String status, String method, String address, String body) {

    static Request get(String address) {
      return new Request(null, "GET", address, "");
    }

    boolean matches(String otherMethod, String template) {
      return method.equals(otherMethod)
          && address.matches(template.replaceAll("\\{\\w+}", "[^/]+") + "(\\?.*)?");
    }

    Request withParameter(String parameter) {
      return new Request(
          status, method, address + (address.contains("?") ? "&" : "?") + parameter, body);
    }
  }

  RequestScript(Rows rows) {
    this.rows = rows;
    UncheckedIo.get(() -> Files.readAllLines(FILE)).stream()
        .filter(line -> line.matches("[^#].*"))
        .forEach(this::parseLine);
  }

  private void parseLine(String line) {
    Matcher request = REQUEST.matcher(line);
    if (request.matches()) {
      requests.add(
          new Request(request.group(1), request.group(2), request.group(3), request.group(4)));
    } else {
      String[] namesAndValue = line.split(" += ", 2);
      List.of(namesAndValue[0].split(" ", -1))
          .forEach(name -> definitions.put(name, namesAndValue[1]));
    }
  }

  List<Request> requests() {
    return requests;
  }

  /** The values to try for a query parameter; empty if the file defines none. */
  List<String> valuesOf(String parameter) {
    return Stream.ofNullable(definitions.get("?" + parameter))
        .flatMap(values -> Stream.of(values.split(" ", -1)))
        .toList();
  }

  /** Replaces each variable in the text with the current result of its SQL query. */
  String resolve(String text) {
    return VARIABLE.matcher(text).replaceAll(name -> valueOf(name.group()));
  }

  private String valueOf(String variable) {
    String query = resolve(Objects.requireNonNull(definitions.get(variable), variable));
    return await(variable)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(() -> rows.run(query), found -> !found.isEmpty())
        .get(0);
  }
}
