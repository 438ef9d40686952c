package org.example.stock.web;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;

/** The application steps that a test asks a REST operation to run, and how the operation ends. */
public record Script(List<Step> steps, Ending ending) {

  /** One action. The result of most steps becomes the current item, on which later steps work. */
  public enum Step {
    ADD, // Adds an item through a transactional CDI bean.
    ADD_BY_EJB,
    ADD_BY_AUDITED_EJB,
    ADD_AND_ANNOUNCE, // Adds an item, and fires a CDI event in the same transaction.
    RENAME,
    READ, // Loads the initial item through a transactional bean.
    FIND, // Loads the initial item through a bean without transactions of its own.
    COUNT,
    HIDE_SECRET, // Clears the current item's secret field, without saving the item.
    SAVE,
    ANNOUNCE, // Fires a CDI event whose observer calls a bean that would join a transaction.
    CATCH_CHECKED, // Catches a checked exception from a bean that has added an item.
    CATCH_UNCHECKED, // Catches an unchecked exception from a bean that has added an item.
    /** Inserts a duplicate name, catches the failure and returns 409. */
    CATCH_DUPLICATE,
    /** Catches a bean's exception, and throws a problem without that exception as its cause. */
    TRANSLATE_UNCHECKED
  }

  /** The final response or exception. */
  public enum Ending {
    RETURN_204,
    RETURN_403, // A status that is stored only if the operation has written.
    CREATED,
    RETURN_402,
    THROW_303,
    THROW_400,
    THROW_MAPPED, // Throws an unchecked exception that the application maps to 410.
    THROW_CHECKED,
    THROW_ERROR,
    THROW_MAPPED_ERROR, // Throws an Error that the application maps to 409.
    THROW_ERROR_IN_BEAN, // Calls a bean that adds an item and then throws an Error.
    CATCH_ERROR_OF_BEAN; // Catches that bean's Error, and returns 201.

    /** The endings in which an {@link Error} is thrown. */
    public static List<Ending> withError() {
      return List.copyOf(EnumSet.range(THROW_ERROR, CATCH_ERROR_OF_BEAN));
    }

    /** The endings with a response that has content, or with an exception. */
    public static List<Ending> withoutError() {
      return List.copyOf(EnumSet.range(CREATED, THROW_CHECKED));
    }
  }

  /** Parses the format of {@link #toString}. */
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
