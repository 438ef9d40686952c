package org.justonce.text;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonConfig;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonStructure;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * Reads JSON that comes from outside. Source: RFC 8259; beyond it, a member named twice, more than
 * {@value #MAX_DEPTH} levels, bytes that are not UTF-8, and numbers of so many digits that the
 * parser will not convert them (more than 1,100) are refused.
 */
public final class StrictJson {

  private static final int MAX_DEPTH = 32;
  private static final String BYTE_ORDER_MARK = "\ufeff";
  private static final Pattern BLANKS = Pattern.compile("[ \\t\\r\\n]*");

  private static final JsonReaderFactory READERS =
      JSON.createReaderFactory(Map.of(JsonConfig.KEY_STRATEGY, JsonConfig.KeyStrategy.NONE));

  /**
   * The tree of a text of tiny values takes up to 50 times the text's size. Such texts are parsed
   * one at a time, so that concurrent requests cannot fill the heap. Other texts never wait.
   */
  private static final Lock DENSE_TEXT_TURN = new ReentrantLock(true);

  private static final int MAX_VALUES_WITHOUT_TURN = 10_000;

  private StrictJson() {}

  /** The text is not what {@link #object} takes; the message says why, in words for the sender. */
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    Malformed(String message) {
      super(message);
    }
  }

  /**
   * Reads one object from UTF-8 bytes.
   *
   * @throws Malformed when the bytes are anything else
   */
  public static JsonObject object(byte[] bytes) throws Malformed {
    try {
      return object(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      throw new Malformed("The body is not UTF-8.");
    }
  }

  /**
   * Reads one object from text.
   *
   * @throws Malformed when the text is anything else
   */
  public static JsonObject object(String text) throws Malformed {
    if (structure(withoutMark(text)) instanceof JsonObject object) {
      return object;
    }
    throw new Malformed("The body is not a JSON object.");
  }

  /**
   * Some programs begin every file with a byte order mark; RFC 8259, 8.1 lets readers ignore it.
   */
  private static String withoutMark(String text) {
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }

  /** Reads one array from text; the message of what it throws is about a body. */
  static JsonArray array(String text) throws Malformed {
    if (structure(text) instanceof JsonArray array) {
      return array;
    }
    throw new Malformed("The body is not a JSON array.");
  }

  private static JsonStructure structure(String text) throws Malformed {
    if (text.isBlank()) {
      throw new Malformed("The body is empty.");
    }
    if (checkBracketsAndCountValues(text) <= MAX_VALUES_WITHOUT_TURN) {
      return parse(text);
    }
    DENSE_TEXT_TURN.lock();
    try {
      return parse(text);
    } finally {
      DENSE_TEXT_TURN.unlock();
    }
  }

  private static JsonStructure parse(String text) throws Malformed {
    try (JsonReader reader = READERS.createReader(new StringReader(text))) {
      return reader.read();
    } catch (UnsupportedOperationException e) {
      throw new Malformed("The body contains a number with too many digits.");
    } catch (JsonParsingException e) {
      throw new Malformed(
          "The body is not valid JSON at line %d, column %d, or contains a field twice."
              .formatted(e.getLocation().getLineNumber(), e.getLocation().getColumnNumber()));
    } catch (JsonException | IllegalStateException | NumberFormatException e) {
      throw new Malformed("The body is not valid JSON, or contains a field twice.");
    }
  }

  /**
   * Before the parser, which recurses, and which does not look behind the object: brackets outside
   * strings, counted.
   *
   * @return the number of values, roughly
   */
  private static int checkBracketsAndCountValues(String text) throws Malformed {
    int values = 0;
    int depth = 0;
    boolean inString = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (inString) {
        if (c == '\\') {
          i++;
        } else if (c == '"') {
          inString = false;
        }
      } else if (c == '"') {
        inString = true;
      } else if (c == ',') {
        values++;
      } else if (c == '{' || c == '[') {
        values++;
        depth++;
        if (depth > MAX_DEPTH) {
          throw new Malformed("The body is nested more than " + MAX_DEPTH + " levels deep.");
        }
      } else if (c == '}' || c == ']') {
        depth--;
        if (depth == 0
            && i + 1 < text.length()
            && !BLANKS.matcher(text.substring(i + 1)).matches()) {
          throw new Malformed("The body contains more than one JSON object.");
        }
      }
    }
    return values;
  }
}
