package org.justonce.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * An error response of Justonce (RFC 9457). A proxy's error page is not a problem in this sense.
 *
 * @param code what went wrong, for example {@code order-not-found}
 * @param detail a sentence for people; empty if the response has none
 * @param retryable whether the same request may succeed later
 * @param keyAction what to do with the idempotency key; empty if the response does not say
 * @param errors the fields that {@code validation-failed} has rejected; empty for other problems
 */
public record Problem(
    String code,
    String detail,
    boolean retryable,
    Optional<KeyAction> keyAction,
    List<FieldError> errors) {

  /**
   * What is wrong with one field of the request.
   *
   * @param field its path, for example {@code lines[0].quantity}
   * @param code the kind of the fault
   * @param detail a sentence for people
   */
  public record FieldError(String field, String code, String detail) {}

  /** Keeps a copy of the errors. */
  public Problem {
    errors = List.copyOf(errors);
  }

  /** A problem that names no fields. */
  public Problem(String code, String detail, boolean retryable, Optional<KeyAction> keyAction) {
    this(code, detail, retryable, keyAction, List.of());
  }

  /** What to do with the key after a problem. */
  public enum KeyAction {
    /** Send the same request with the same key again. */
    REUSE,
    /** The key is used up. The caller must choose a new key for another request. */
    ROTATE,
    /** Correct the request. This attempt did not use up the key. */
    FIX
  }

  /**
   * Reads a problem.
   *
   * @param json the body of an error response
   * @return empty unless it is a JSON object with {@code code} and {@code retryable}
   */
  public static Optional<Problem> parse(String json) {
    Map<?, ?> fields = JsonFields.parse(json);
    if (fields.get("code") instanceof String code
        && fields.get("retryable") instanceof Boolean retryable) {
      return Optional.of(
          new Problem(
              code,
              text(fields, "detail"),
              retryable,
              parseKeyAction(fields.get("keyAction")),
              fieldErrors(fields.get("errors"))));
    }
    return Optional.empty();
  }

  private static List<FieldError> fieldErrors(Object value) {
    List<FieldError> errors = new ArrayList<>();
    if (value instanceof List<?> elements) {
      for (Object element : elements) {
        if (element instanceof Map<?, ?> error && error.get("field") instanceof String field) {
          errors.add(new FieldError(field, text(error, "code"), text(error, "detail")));
        }
      }
    }
    return errors;
  }

  private static String text(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  static Optional<Problem> of(HttpHeaders headers, byte[] body) {
    String type = headers.firstValue("Content-Type").orElse("").toLowerCase(Locale.ROOT);
    return type.startsWith("application/problem+json")
        ? parse(new String(body, UTF_8))
        : Optional.empty();
  }

  boolean usesUpKey() {
    return keyAction.equals(Optional.of(KeyAction.ROTATE));
  }

  private static Optional<KeyAction> parseKeyAction(Object wireName) {
    for (KeyAction action : KeyAction.values()) {
      if (action.name().toLowerCase(Locale.ROOT).equals(wireName)) {
        return Optional.of(action);
      }
    }
    return Optional.empty();
  }
}
