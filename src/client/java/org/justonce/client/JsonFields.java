package org.justonce.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Reads the top-level strings and booleans of a JSON object (RFC 8259). It keeps other values as
 * unchecked text. The JDK has no parser, and the library has no dependencies.
 */
final class JsonFields {

  private record RawJson(String json) {}

  private final String json;
  private int position;

  private JsonFields(String json) {
    this.json = json;
  }

  /** Returns the fields by name; empty if the text is not exactly one JSON object. */
  static Map<String, Object> parse(String json) {
    try {
      return new JsonFields(json).readObject();
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
  }

  /** Returns the fields of each object in a field's array value; empty if it is no array. */
  static List<Map<String, Object>> parseElements(Object value) {
    try {
      return value instanceof RawJson raw ? new JsonFields(raw.json()).readArray() : List.of();
    } catch (IllegalArgumentException noArray) {
      return List.of();
    }
  }

  private List<Map<String, Object>> readArray() {
    List<Map<String, Object>> elements = new ArrayList<>();
    expect('[');
    do {
      elements.add(readValue() instanceof RawJson element ? parse(element.json()) : Map.of());
    } while (tryConsume(','));
    expect(']');
    return elements;
  }

  private Map<String, Object> readObject() {
    Map<String, Object> fields = new HashMap<>();
    expect('{');
    do {
      String name = readString();
      expect(':');
      fields.put(name, readValue());
    } while (tryConsume(','));
    expect('}');
    require(json.substring(position).isBlank());
    return fields;
  }

  private Object readValue() {
    if (peek() == '"') {
      return readString();
    }
    int start = position;
    int depth = 0;
    for (char c = peek(); depth > 0 || (c != ',' && c != '}' && c != ']'); c = peek()) {
      if (c == '"') {
        readString();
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
      default -> new RawJson(text);
    };
  }

  private String readString() {
    expect('"');
    StringBuilder text = new StringBuilder();
    for (char c = next(); c != '"'; c = next()) {
      text.append(c == '\\' ? readEscape() : c);
    }
    return text.toString();
  }

  private char readEscape() {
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
    require(tryConsume(c));
  }

  private boolean tryConsume(char c) {
    boolean found = peek() == c;
    if (found) {
      position++;
    }
    return found;
  }

  /** Skips white space, and returns the next character without consuming it. */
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
