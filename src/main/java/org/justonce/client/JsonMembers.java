package org.justonce.client;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Reads the strings and booleans at the top of a JSON object (RFC 8259). It skips other values
 * without checking them. The JDK has no parser, and the library has no dependencies.
 */
final class JsonMembers {

  private static final Object SKIPPED = new Object();

  private final String json;
  private int position;

  private JsonMembers(String json) {
    this.json = json;
  }

  /** The members by name; none if the text is not one whole object. */
  static Map<String, Object> of(String json) {
    try {
      return new JsonMembers(json).object();
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
  }

  private Map<String, Object> object() {
    Map<String, Object> members = new HashMap<>();
    expect('{');
    do {
      String name = string();
      expect(':');
      Object value = value();
      if (value != SKIPPED) {
        members.put(name, value);
      }
    } while (accept(','));
    expect('}');
    require(json.substring(position).isBlank());
    return members;
  }

  private Object value() {
    if (peek() == '"') {
      return string();
    }
    int start = position;
    int depth = 0;
    for (char c = peek(); depth > 0 || (c != ',' && c != '}'); c = peek()) {
      if (c == '"') {
        string();
        continue;
      }
      if (c == '{' || c == '[') {
        depth++;
      } else if (c == '}' || c == ']') {
        depth--;
      }
      position++;
    }
    return switch (json.substring(start, position).strip()) {
      case "true" -> true;
      case "false" -> false;
      default -> SKIPPED;
    };
  }

  private String string() {
    expect('"');
    StringBuilder text = new StringBuilder();
    for (char c = next(); c != '"'; c = next()) {
      text.append(c == '\\' ? escaped() : c);
    }
    return text.toString();
  }

  private char escaped() {
    char c = next();
    if (c == 'u') {
      return (char)
          HexFormat.fromHexDigits(new String(new char[] {next(), next(), next(), next()}));
    }
    int index = "\"\\/bfnrt".indexOf(c);
    require(index >= 0);
    return "\"\\/\b\f\n\r\t".charAt(index);
  }

  private void expect(char c) {
    require(accept(c));
  }

  private boolean accept(char c) {
    boolean found = peek() == c;
    if (found) {
      position++;
    }
    return found;
  }

  /** Skips white space, and returns the next character without taking it. */
  private char peek() {
    char c = next();
    while (c == ' ' || c == '\t' || c == '\n' || c == '\r') {
      c = next();
    }
    position--;
    return c;
  }

  private char next() {
    require(position < json.length());
    return json.charAt(position++);
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw new IllegalArgumentException("Malformed JSON");
    }
  }
}
