package org.justonce.console.page;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the API's parameter errors to use the labels of the console's search forms. */
final class SearchErrorMessages {

  private static final Pattern PARAMETER = Pattern.compile("^'([a-zA-Z]+)'");

  /** The labels that cannot be derived from the parameter name. */
  private static final Map<String, String> LABELS =
      Map.of("providerRef", "Payment reference", "q", "The search");

  private SearchErrorMessages() {}

  static String of(String detail) {
    Matcher parameter = PARAMETER.matcher(detail);
    if (!parameter.find()) {
      return detail;
    }
    if (parameter.group(1).equals("after")) {
      return "This link to a page of the list is not valid. Search again.";
    }
    return label(parameter.group(1)) + detail.substring(parameter.end());
  }

  /** Returns a parameter's label, such as "Created after" for {@code createdAfter}. */
  static String label(String name) {
    String words = name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    return LABELS.getOrDefault(name, Character.toUpperCase(words.charAt(0)) + words.substring(1));
  }
}
