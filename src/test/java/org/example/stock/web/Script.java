package org.example.stock.web;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What an operation does, put together from what ordinary code does.
 *
 * @param steps in their order
 * @param ending how the operation ends
 */
public record Script(List<Step> steps, Ending ending) {

  /** Most steps replace the item that the operation holds. */
  public enum Step {
    ADD,
    ADD_BY_EJB,
    ADD_BY_AUDITED_EJB,
    ADD_AND_ANNOUNCE,
    RENAME,
    READ,
    FIND_WITHOUT_TRANSACTION,
    COUNT_WITHOUT_TRANSACTION,
    HIDE_SECRET,
    SAVE,
    ANNOUNCE,
    CATCH_CHECKED,
    CATCH_UNCHECKED,
    /** Ends the operation with 409. */
    CATCH_DUPLICATE,
    /** Ends the operation with a problem, for a bean's exception that is not its cause. */
    TRANSLATE_UNCHECKED
  }

  /** Each has a status of its own. */
  public enum Ending {
    CREATED,
    RETURN_402,
    THROW_303,
    THROW_400,
    THROW_MAPPED,
    THROW_CHECKED
  }

  /** Reads what {@link #toString} has written. */
  public static Script valueOf(String text) {
    List<String> words = List.of(text.split(" ", -1));
    int last = words.size() - 1;
    return new Script(
        words.subList(0, last).stream().map(Step::valueOf).toList(),
        Ending.valueOf(words.get(last)));
  }

  @Override
  public String toString() {
    return steps.stream().map(step -> step + " ").collect(Collectors.joining()) + ending;
  }
}
