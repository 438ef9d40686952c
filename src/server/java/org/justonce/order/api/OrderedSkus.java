package org.justonce.order.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;

/**
 * Extracts the SKUs from an order or refund request, so that concurrency can be limited per
 * product. The request is validated later, so unreadable content is skipped.
 */
public final class OrderedSkus {

  private static final int MAX_SKUS = 100;

  /** The nesting depth of a line's fields: request object, array, line object. */
  private static final int LINE_DEPTH = 3;

  /** Parsing stops here, because JSON parsers fail in different ways on very deep nesting. */
  private static final int MAX_DEPTH = 32;

  private OrderedSkus() {}

  /** Reads the SKUs from an in-memory body, and resets the stream so that it can be read again. */
  public static Set<String> readFrom(InputStream body) {
    Set<String> skus = new HashSet<>();
    if (body instanceof ByteArrayInputStream bytes && bytes.available() > 0) {
      try (JsonParser parser = JSON.createParser(bytes)) {
        collect(parser, skus);
      } catch (JsonException e) {
        // The resource rejects the malformed body later.
      } finally {
        bytes.reset();
      }
    }
    return skus;
  }

  private static void collect(JsonParser parser, Set<String> skus) {
    int depth = 0;
    boolean isSku = false;
    while (parser.hasNext() && skus.size() < MAX_SKUS && depth <= MAX_DEPTH) {
      JsonParser.Event event = parser.next();
      switch (event) {
        case START_OBJECT, START_ARRAY -> depth++;
        case END_OBJECT, END_ARRAY -> depth--;
        default -> {}
      }
      if (isSku && event == JsonParser.Event.VALUE_STRING) {
        skus.add(parser.getString());
      }
      isSku =
          event == JsonParser.Event.KEY_NAME
              && depth == LINE_DEPTH
              && parser.getString().equals("sku");
    }
  }
}
