package org.justonce.order.command;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.node.json.RequestDocument;
import org.justonce.text.StoredText;

/** Reads and validates the key-value strings that a shop attaches to an order for its own use. */
final class Metadata {

  private static final int MAX_FIELDS = 20;
  private static final int MAX_NAME_LENGTH = 64;
  private static final int MAX_VALUE_LENGTH = 500;
  private static final Pattern NO_LONE_SURROGATES = Pattern.compile("[^\\p{Cs}]*");

  private Metadata() {}

  /** Reads the optional field {@code metadata}, and adds any errors to the document. */
  static JsonObject read(RequestDocument document) {
    return document
        .optionalObject("metadata")
        .map(fields -> read(document, fields))
        .orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  private static JsonObject read(RequestDocument document, RequestDocument fields) {
    Set<String> names = fields.names();
    if (names.size() > MAX_FIELDS) {
      document.note("metadata", "size", "must have at most " + MAX_FIELDS + " fields");
      return JsonValue.EMPTY_JSON_OBJECT;
    }
    var metadata = JSON.createObjectBuilder();
    for (String name : names) {
      String value = fields.text(name);
      if (name.length() > MAX_NAME_LENGTH || !StoredText.FORM.matcher(name).matches()) {
        fields.note(
            name,
            "form",
            "must have a name of 1 to "
                + MAX_NAME_LENGTH
                + " characters, without control characters or a space at either end");
      } else if (value != null && value.length() > MAX_VALUE_LENGTH) {
        fields.note(name, "length", "must have at most " + MAX_VALUE_LENGTH + " characters");
      } else if (value != null && !NO_LONE_SURROGATES.matcher(value).matches()) {
        fields.note(name, "form", "must not contain broken Unicode");
      } else if (value != null) {
        metadata.add(name, value);
      }
    }
    return metadata.build();
  }
}
