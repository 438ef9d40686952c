package org.justonce.order.api;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;

/**
 * The skus in the lines of an order or refund request, as a hint for admission. The request is
 * validated later, so whatever cannot be read is passed over.
 */
public final class OrderedSkus {

  private static final int LIMIT = 100;

  /** Of a line's fields: in the request, a list, and the line. */
  private static final int LINE_DEPTH = 3;

  /** Parsers fail in their own ways at far greater depths. */
  private static final int MAX_DEPTH = 32;

  private OrderedSkus() {}

  /** Leaves the body, which must be in memory, to be read again. */
  public static Set<String> in(InputStream body) {
    Set<String> skus = new HashSet<>();
    if (body instanceof ByteArrayInputStream bytes && bytes.available() > 0) {
      try (JsonParser parser = JSON.createParser(bytes)) {
        collect(parser, skus);
      } catch (JsonException e) {
        // the resource rejects it
      } finally {
        bytes.reset();
      }
    }
    return skus;
  }

  private static void collect(JsonParser parser, Set<String> skus) {
    int depth = 0;
    boolean isSku = false;
    while (parser.hasNext() && skus.size() < LIMIT && depth <= MAX_DEPTH) {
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
