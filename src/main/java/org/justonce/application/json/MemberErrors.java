package org.justonce.application.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;

/** What is wrong with the members of one request; beyond as many as an answer lists, no more. */
final class MemberErrors {

  private final List<FieldError> errors = new ArrayList<>();

  /** For each error, and for each level, the index of its member in the object or array. */
  private final IdentityHashMap<FieldError, int[]> positions = new IdentityHashMap<>();

  boolean isFull() {
    return errors.size() >= Problem.MAX_ERRORS;
  }

  /** Adds an error of the member that stands there in the request. */
  void add(int[] position, FieldError error) {
    if (!isFull()) {
      errors.add(error);
      positions.put(error, position);
    }
  }

  /** In the order of the request. */
  List<FieldError> list() {
    List<FieldError> sorted = new ArrayList<>(errors);
    sorted.sort(Comparator.comparing(positions::get, Arrays::compare));
    return List.copyOf(sorted);
  }
}
