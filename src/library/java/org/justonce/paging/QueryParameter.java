package org.justonce.paging;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;
import org.justonce.text.StoredText;

/** Reads the query parameters of lists. An absent or empty one is null. */
public final class QueryParameter {

  private QueryParameter() {}

  /**
   * A text that a column may hold; blanks around it are ignored.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static String text(String name, String value) {
    String text = trimmedOrNull(value);
    if (text != null && !StoredText.FORM.matcher(text).matches()) {
      throw invalid("'" + name + "' must not contain control characters or broken Unicode.");
    }
    return text;
  }

  /**
   * One of the names of an enum.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static <E extends Enum<E>> E name(String name, String value, Class<E> names) {
    String text = orNull(value);
    if (text == null) {
      return null;
    }
    return Arrays.stream(names.getEnumConstants())
        .filter(one -> one.name().equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                invalid(
                    "'%s' must be one of %s."
                        .formatted(name, Arrays.toString(names.getEnumConstants()))));
  }

  /**
   * {@code true} or {@code false}.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static Boolean truth(String name, String value) {
    String text = orNull(value);
    if (text == null) {
      return null;
    }
    if (!text.equals("true") && !text.equals("false")) {
      throw invalid("'" + name + "' must be true or false.");
    }
    return Boolean.valueOf(text);
  }

  /**
   * A cursor, as a page's Link header gives it.
   *
   * @param decode empty for what is none
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static <C> C cursor(String after, Function<String, Optional<C>> decode) {
    String text = orNull(after);
    if (text == null) {
      return null;
    }
    return decode
        .apply(text)
        .orElseThrow(() -> invalid("'after' must come from the Link header of this list."));
  }

  /** Decodes a cursor that is the id of the last item. */
  public static Optional<String> idCursor(String text) {
    return Optional.of(text).filter(Identifiers::isWellFormed);
  }

  public static String trimmedOrNull(String value) {
    return value == null ? null : orNull(value.strip());
  }

  public static String orNull(String value) {
    return value == null || value.isEmpty() ? null : value;
  }

  public static ProblemException invalid(String detail) {
    return new ProblemException(CommonProblem.INVALID_PARAMETER, detail);
  }
}
