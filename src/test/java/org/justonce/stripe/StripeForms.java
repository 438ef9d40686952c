package org.justonce.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the form-encoded parameters of a request to {@link StripeApi}. */
final class StripeForms {

  private StripeForms() {}

  static Map<String, String> parseForm(String text) {
    Map<String, String> form = new TreeMap<>();
    for (String pair : text.split("&", -1)) {
      String[] nameAndValue = pair.split("=", 2);
      form.merge(
          URLDecoder.decode(nameAndValue[0], UTF_8),
          nameAndValue.length == 1 ? "" : URLDecoder.decode(nameAndValue[1], UTF_8),
          (one, other) -> one + "," + other);
    }
    return form;
  }

  /** For the prefix "metadata[", maps {@code metadata[a]=1} to the entry {@code a=1}. */
  static Map<String, String> nestedFields(Map<String, String> form, String prefix) {
    return form.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .collect(
            Collectors.toMap(
                name -> name.substring(prefix.length(), name.length() - 1), form::get));
  }
}
