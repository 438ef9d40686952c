package org.justonce.demo.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request.
 *
 * @param id the part of the path that stands for {@code {id}} in its route; empty if there is none
 * @param query the raw query; empty if there is none
 */
public record Request(String id, String query, Headers headers, String body) {

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.getFirst(name));
  }

  /** Returns the fields of a submitted form in their order, without the empty ones. */
  public Map<String, String> form() {
    Map<String, String> fields = new LinkedHashMap<>();
    for (String field : body.split("&", -1)) {
      String[] nameAndValue = field.split("=", 2);
      if (nameAndValue.length == 2 && !nameAndValue[1].isEmpty()) {
        fields.put(decode(nameAndValue[0]), decode(nameAndValue[1]));
      }
    }
    return fields;
  }

  /** Decodes percent-encoded text, and throws an {@link HttpError} 400 if it is malformed. */
  public static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException e) {
      throw new HttpError(400, "This is not percent-encoded correctly: " + text);
    }
  }

  /** Parses a field of a form, and throws an {@link HttpError} 400 unless it is 0 or more. */
  public static long wholeNumber(String name, String value) {
    if (!value.matches("[0-9]{1,18}")) {
      throw new HttpError(400, name + " must be a whole number, not " + value + ".");
    }
    return Long.parseLong(value);
  }
}
