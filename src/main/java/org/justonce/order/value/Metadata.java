package org.justonce.order.value;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.StoredText;

/** Texts by names that a shop wants back with its order; they mean nothing here. */
final class Metadata {

  private static final int MOST = 20;
  private static final int LONGEST_NAME = 64;
  private static final int LONGEST_TEXT = 500;
  private static final Pattern WHOLE_CHARACTERS = Pattern.compile("[^\\p{Cs}]*");

  private Metadata() {}

  /** Reads the member {@code metadata}, which may be absent; wrong members are noted. */
  static JsonObject read(RequestDocument document) {
    return document
        .optionalObject("metadata")
        .map(texts -> read(document, texts))
        .orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  private static JsonObject read(RequestDocument document, RequestDocument texts) {
    Set<String> names = texts.names();
    if (names.size() > MOST) {
      document.note("metadata", "size", "must have at most " + MOST + " fields");
      return JsonValue.EMPTY_JSON_OBJECT;
    }
    var metadata = JSON.createObjectBuilder();
    for (String name : names) {
      String text = texts.text(name);
      if (name.length() > LONGEST_NAME || !StoredText.FORM.matcher(name).matches()) {
        texts.note(
            name,
            "form",
            "must have a name of 1 to "
                + LONGEST_NAME
                + " characters, without control characters or a space at either end");
      } else if (text != null && text.length() > LONGEST_TEXT) {
        texts.note(name, "length", "must have at most " + LONGEST_TEXT + " characters");
      } else if (text != null && !WHOLE_CHARACTERS.matcher(text).matches()) {
        texts.note(name, "form", "must not contain broken Unicode");
      } else if (text != null) {
        metadata.add(name, text);
      }
    }
    return metadata.build();
  }
}
