package org.justonce.node.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;

/** Collects the field errors of one request, up to the number that a response lists. */
final class FieldErrorCollector {

  private final List<FieldError> errors = new ArrayList<>();

  /** The position of each error's field: its index in the object or array at each nesting level. */
  private final IdentityHashMap<FieldError, int[]> positions = new IdentityHashMap<>();

  boolean isFull() {
    return errors.size() >= Problem.MAX_ERRORS;
  }

  void add(int[] position, FieldError error) {
    if (!isFull()) {
      errors.add(error);
      positions.put(error, position);
    }
  }

  /** The errors, in the order of their fields in the request. */
  List<FieldError> list() {
    List<FieldError> sorted = new ArrayList<>(errors);
    sorted.sort(Comparator.comparing(positions::get, Arrays::compare));
    return List.copyOf(sorted);
  }
}
