package org.justonce.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Reads the strings and booleans at the top of a JSON object (RFC 8259). It keeps other values as
 * unchecked text. The JDK has no parser, and the library has no dependencies.
 */
final class JsonMembers {

  private record Unread(String json) {}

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

  /** The members of each element, if the member of an object is an array. */
  static List<Map<String, Object>> ofEach(Object member) {
    try {
      return member instanceof Unread unread ? new JsonMembers(unread.json()).array() : List.of();
    } catch (IllegalArgumentException noArray) {
      return List.of();
    }
  }

  private List<Map<String, Object>> array() {
    List<Map<String, Object>> elements = new ArrayList<>();
    expect('[');
    do {
      elements.add(value() instanceof Unread element ? of(element.json()) : Map.of());
    } while (accept(','));
    expect(']');
    return elements;
  }

  private Map<String, Object> object() {
    Map<String, Object> members = new HashMap<>();
    expect('{');
    do {
      String name = string();
      expect(':');
      members.put(name, value());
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
    for (char c = peek(); depth > 0 || (c != ',' && c != '}' && c != ']'); c = peek()) {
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
    String text = json.substring(start, position).strip();
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> new Unread(text);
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
