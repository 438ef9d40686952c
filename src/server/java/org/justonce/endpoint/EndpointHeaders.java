package org.justonce.endpoint;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.justonce.node.json.RequestDocument;

/**
 * The custom HTTP headers that a webhook endpoint gets with each event, stored as one {@code
 * name:value} per line. Their values are secrets.
 */
record EndpointHeaders(String stored) {
  static final EndpointHeaders NONE = new EndpointHeaders("");

  private static final int MAX_HEADERS = 10;
  private static final int MAX_LENGTH = 8192;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final Pattern VALUE = Pattern.compile("[!-~]([ -~]*[!-~])?");

  /** Headers that sign, frame or route the request, which a tenant may not set. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?i)(webhook|content|proxy)-.*|host|connection|keep-alive|transfer-encoding|te|trailer|upgrade|expect");

  EndpointHeaders {
    stored = Objects.requireNonNullElse(stored, "");
  }

  /** Parses the field {@code headers}. Notes errors on the body, without header values. */
  static EndpointHeaders read(RequestDocument requestBody) {
    RequestDocument headers = requestBody.object("headers");
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    StringJoiner stored = new StringJoiner("\n");
    for (String name : headers.names()) {
      String value = headers.text(name);
      if (!NAME.matcher(name).matches() || RESERVED.matcher(name).matches()) {
        headers.note(name, "form", "is no header that can be set");
      } else if (!names.add(name)) {
        headers.note(name, "duplicate", "is named twice");
      } else if (value != null && !VALUE.matcher(value).matches()) {
        headers.note(name, "form", "must be printable ASCII, without blanks at its ends");
      }
      stored.add(name + ":" + value);
    }
    if (names.size() > MAX_HEADERS || stored.length() > MAX_LENGTH) {
      requestBody.note(
          "headers",
          "size",
          "must have at most %d headers and %d characters".formatted(MAX_HEADERS, MAX_LENGTH));
    }
    return new EndpointHeaders(stored.toString());
  }

  void forEach(BiConsumer<String, String> header) {
    stored.lines().map(line -> line.split(":", 2)).forEach(pair -> header.accept(pair[0], pair[1]));
  }

  List<String> names() {
    return stored.lines().map(line -> line.substring(0, line.indexOf(':'))).toList();
  }

  /** Omits the secret values. */
  @Override
  public String toString() {
    return names().toString();
  }
}
