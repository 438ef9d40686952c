package org.justonce.node.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Path;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * A JSON object from outside, read member by member into a command: every member that is missing,
 * unknown or of another JSON type is noted with its path. What else a command demands stands on it
 * as constraints, which {@link #check} applies. {@link #throwIfInvalid} ends the request with all
 * that was noted, each member once. A getter that notes an error returns a value of its type that
 * must not be used.
 */
public final class RequestDocument {

  private static final int MAX_NAME_LENGTH = 100;
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");

  private final JsonObject json;
  private final String path;
  private final int[] position;
  private final FieldErrorCollector errors;
  private final Set<String> known = new HashSet<>();
  private final Set<String> wrong = new HashSet<>();
  private final Map<String, RequestDocument> parts = new LinkedHashMap<>();

  /** A document that notes its errors for itself. */
  public RequestDocument(JsonObject json) {
    this(json, "", new int[0], new FieldErrorCollector());
  }

  private RequestDocument(
      JsonObject json, String path, int[] position, FieldErrorCollector errors) {
    this.json = json;
    this.path = path;
    this.position = position;
    this.errors = errors;
  }

  /** A required string. */
  public String text(String name) {
    JsonString string = required(name, JsonString.class, "a string");
    return string == null ? null : string.getString();
  }

  /** A string, or null when it is absent or null. */
  public String optionalText(String name) {
    return isAbsent(name) ? null : text(name);
  }

  /** A boolean; false when it is absent or null. */
  public boolean optionalTruth(String name) {
    return !isAbsent(name) && truth(name);
  }

  /** A required boolean. */
  public boolean truth(String name) {
    JsonValue value = required(name);
    if (value != null && value != JsonValue.TRUE && value != JsonValue.FALSE) {
      note(name, "wrong-type", "must be true or false");
    }
    return value == JsonValue.TRUE;
  }

  /** Whether the member is absent or null. */
  public boolean isAbsent(String name) {
    known.add(name);
    JsonValue value = json.get(name);
    return value == null || value.getValueType() == JsonValue.ValueType.NULL;
  }

  /**
   * A required array of strings; null stands for an item that is none. Of one that is longer than
   * the most, one item more is returned and none is read, as of {@link #objects}.
   *
   * @param most how many items are read
   */
  public List<String> texts(String name, int most) {
    JsonArray array = array(name);
    List<String> items = new ArrayList<>();
    for (int i = 0; i < Math.min(array.size(), most + 1); i++) {
      if (array.size() > most) {
        items.add(null);
      } else if (array.get(i) instanceof JsonString string) {
        items.add(string.getString());
      } else {
        noteItem(name, i, "wrong-type", "must be a string");
        items.add(null);
      }
    }
    return items;
  }

  /** A required JSON integer that fits 32 bits. {@code "2"} and 1.5 are wrong. */
  public int int32(String name) {
    return (int) integer(name, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /** A required JSON integer that fits 64 bits. {@code "2"} and 1.5 are wrong. */
  public long int64(String name) {
    return integer(name, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** The field if it is a number of any kind. Notes nothing. */
  public Optional<BigDecimal> number(String name) {
    return !isAbsent(name) && json.get(name) instanceof JsonNumber number
        ? Optional.of(number.bigDecimalValue())
        : Optional.empty();
  }

  private long integer(String name, long least, long most) {
    JsonValue value = required(name);
    if (value == null) {
      return 0;
    }
    if (!(value instanceof JsonNumber number) || !isIntegerLiteral(number)) {
      note(name, "wrong-type", "must be an integer");
      return 0;
    }
    BigDecimal exact = number.bigDecimalValue();
    if (exact.compareTo(BigDecimal.valueOf(least)) < 0
        || exact.compareTo(BigDecimal.valueOf(most)) > 0) {
      note(name, "range", "is out of range");
      return 0;
    }
    return exact.longValueExact();
  }

  /** Not by conversion: an exponent of a billion would become as many digits. */
  private static boolean isIntegerLiteral(JsonNumber number) {
    return INTEGER.matcher(number.toString()).matches();
  }

  /** A required object. */
  public RequestDocument object(String name) {
    JsonObject object = required(name, JsonObject.class, "an object");
    return object == null ? unread(name) : part(name, object, position(name));
  }

  /** An object, or empty when it is absent or null. */
  public Optional<RequestDocument> optionalObject(String name) {
    return isAbsent(name) ? Optional.empty() : Optional.of(object(name));
  }

  /** As {@link #objects}; empty when it is absent or null. */
  public List<RequestDocument> optionalObjects(String name, int most) {
    return isAbsent(name) ? List.of() : objects(name, most);
  }

  /** The names of all members, for an object in which none is unknown. */
  public Set<String> names() {
    known.addAll(json.keySet());
    return json.keySet();
  }

  /**
   * A required array of objects. Of one that is longer than the most, one item more is returned and
   * none is read: enough for a constraint on the size to refuse it.
   *
   * @param most how many items are read
   */
  public List<RequestDocument> objects(String name, int most) {
    JsonArray array = array(name);
    int[] arrayPosition = position(name);
    List<RequestDocument> items = new ArrayList<>();
    for (int i = 0; i < Math.min(array.size(), most + 1); i++) {
      String item = name + "[" + i + "]";
      if (array.size() > most) {
        items.add(unread(item));
      } else if (array.get(i) instanceof JsonObject object) {
        items.add(part(item, object, below(arrayPosition, i)));
      } else {
        noteItem(name, i, "wrong-type", "must be an object");
        items.add(unread(item));
      }
    }
    return items;
  }

  private JsonArray array(String name) {
    JsonArray array = required(name, JsonArray.class, "an array");
    return array == null ? JsonValue.EMPTY_JSON_ARRAY : array;
  }

  /** Whether there is a member of this name, whatever its value. */
  public boolean has(String name) {
    return json.containsKey(name);
  }

  private RequestDocument part(String name, JsonObject object, int[] itsPosition) {
    RequestDocument part = new RequestDocument(object, path + name + ".", itsPosition, errors);
    parts.put(name, part);
    return part;
  }

  /** Stands for what cannot be read: what is noted in it is not told. */
  private RequestDocument unread(String name) {
    RequestDocument part =
        new RequestDocument(
            JsonValue.EMPTY_JSON_OBJECT, path + name + ".", position, new FieldErrorCollector());
    parts.put(name, part);
    return part;
  }

  /**
   * Notes which constraints the command violates that was read from this document, but not of
   * members that are wrong already.
   *
   * @param command whose components have the names of the members
   * @param groups of the constraints; none for the default
   */
  public void check(Object command, Class<?>... groups) {
    for (ConstraintViolation<Object> violation : CommandConstraints.violations(command, groups)) {
      noteViolation(violation);
    }
  }

  private void noteViolation(ConstraintViolation<?> violation) {
    RequestDocument part = this;
    String name = null;
    for (Path.Node node : violation.getPropertyPath()) {
      if (name != null) {
        part = part.parts.get(node.isInIterable() ? name + "[" + node.getIndex() + "]" : name);
      }
      name = node.getName();
      if (part.wrong.contains(name)) {
        return;
      }
    }
    FieldError error = CommandConstraints.fieldError("", violation);
    part.note(name, error.code(), error.detail());
  }

  /** Notes every member that no getter has asked for, in this object and in those read from it. */
  public void refuseUnknownMembers() {
    for (String name : json.keySet()) {
      if (!known.contains(name)) {
        note(name, "unknown-member", "is not a known field");
      }
    }
    parts.values().forEach(RequestDocument::refuseUnknownMembers);
  }

  /**
   * Notes a wrong member; beyond {@value Problem#MAX_ERRORS} of a request there is no use in more.
   */
  public void note(String name, String code, String detail) {
    if (!errors.isFull()) {
      wrong.add(name);
      errors.add(position(name), new FieldError(path + shortened(name), code, detail));
    }
  }

  /** Notes a wrong item of an array. */
  public void noteItem(String name, int index, String code, String detail) {
    errors.add(
        below(position(name), index),
        new FieldError(path + name + "[" + index + "]", code, detail));
  }

  /** A name may fill the whole request; the answer must not grow with it. */
  private static String shortened(String name) {
    return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "…";
  }

  /** What has been noted so far, in this document and its parts, in the order of the request. */
  public List<FieldError> errors() {
    return errors.list();
  }

  /**
   * @throws ProblemException 422 {@code validation-failed} when anything was noted
   */
  public void throwIfInvalid() {
    if (!errors().isEmpty()) {
      throw new ProblemException(Problem.validation(errors()));
    }
  }

  private JsonValue required(String name) {
    if (isAbsent(name)) {
      note(name, "required", "is required");
      return null;
    }
    return json.get(name);
  }

  /** Returns null, and notes why, unless the member has this type. */
  private <T> T required(String name, Class<T> type, String typeName) {
    JsonValue value = required(name);
    if (value != null && !type.isInstance(value)) {
      note(name, "wrong-type", "must be " + typeName);
      return null;
    }
    return type.cast(value);
  }

  /** Missing members come after those that are there. */
  private int[] position(String name) {
    int index = 0;
    for (String member : json.keySet()) {
      if (member.equals(name)) {
        return below(position, index);
      }
      index++;
    }
    return below(position, index);
  }

  private static int[] below(int[] position, int index) {
    int[] deeper = Arrays.copyOf(position, position.length + 1);
    deeper[position.length] = index;
    return deeper;
  }
}
