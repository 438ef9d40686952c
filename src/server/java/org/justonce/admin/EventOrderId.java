package org.justonce.admin;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.justonce.sql.Identifiers;

/** Extracts {@code data.orderId} from the JSON of an event. */
public final class EventOrderId {

  private static final int EVENT_DEPTH = 1;
  private static final int DATA_DEPTH = 2;

  private EventOrderId() {}

  /** Returns the order id, even if the JSON is truncated after it. The text may be null. */
  public static Optional<String> extract(String text) {
    if (text == null) {
      return Optional.empty();
    }
    try (JsonParser json = JSON.createParser(new StringReader(text))) {
      return find(json).map(Identifiers::inSmallLetters);
    } catch (JsonException | NoSuchElementException | IllegalStateException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> find(JsonParser json) {
    int depth = 0;
    boolean isInDataField = false;
    while (json.hasNext()) {
      switch (json.next()) {
        case START_OBJECT, START_ARRAY -> depth++;
        case END_OBJECT, END_ARRAY -> depth--;
        case KEY_NAME -> {
          String name = json.getString();
          if (depth == EVENT_DEPTH) {
            isInDataField = name.equals("data");
          } else if (isInDataField && depth == DATA_DEPTH && name.equals("orderId")) {
            return json.next() == Event.VALUE_STRING
                ? Optional.of(json.getString())
                : Optional.empty();
          }
        }
        default -> {
          // Scalar values do not change the depth.
        }
      }
    }
    return Optional.empty();
  }
}
