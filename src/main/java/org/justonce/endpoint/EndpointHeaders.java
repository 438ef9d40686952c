package org.justonce.endpoint;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.justonce.application.json.RequestDocument;

/**
 * The headers that an endpoint gets with each event. Their values are secrets.
 *
 * @param stored one on each line, as {@code name:value}
 */
record EndpointHeaders(String stored) {
  static final EndpointHeaders NONE = new EndpointHeaders("");

  private static final int MOST = 10;
  private static final int MOST_CHARACTERS = 8192;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final Pattern VALUE = Pattern.compile("[!-~]([ -~]*[!-~])?");

  /** They sign, frame or route the request. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?i)(webhook|content|proxy)-.*|host|connection|keep-alive|transfer-encoding|te|trailer|upgrade|expect");

  EndpointHeaders {
    stored = Objects.requireNonNullElse(stored, "");
  }

  /** Reads the field {@code headers}, and notes what is wrong without its values. */
  static EndpointHeaders read(RequestDocument endpoint) {
    RequestDocument headers = endpoint.object("headers");
    Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    StringJoiner stored = new StringJoiner("\n");
    for (String name : headers.names()) {
      String value = headers.text(name);
      if (!NAME.matcher(name).matches() || RESERVED.matcher(name).matches()) {
        headers.note(name, "form", "is no header that can be set");
      } else if (!seen.add(name)) {
        headers.note(name, "duplicate", "is named twice");
      } else if (value != null && !VALUE.matcher(value).matches()) {
        headers.note(name, "form", "must be printable ASCII, without blanks at its ends");
      }
      stored.add(name + ":" + value);
    }
    if (seen.size() > MOST || stored.length() > MOST_CHARACTERS) {
      endpoint.note(
          "headers",
          "size",
          "must have at most %d headers and %d characters".formatted(MOST, MOST_CHARACTERS));
    }
    return new EndpointHeaders(stored.toString());
  }

  void forEach(BiConsumer<String, String> header) {
    stored.lines().map(line -> line.split(":", 2)).forEach(both -> header.accept(both[0], both[1]));
  }

  List<String> names() {
    return stored.lines().map(line -> line.substring(0, line.indexOf(':'))).toList();
  }

  /** Without the values. */
  @Override
  public String toString() {
    return names().toString();
  }
}
