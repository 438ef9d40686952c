package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.example.stock.Mishaps.Mishap;
import org.example.stock.web.Script;

/**
 * Runs effects once in a plain transaction and once behind the inbox. The database is the oracle: a
 * message is acknowledged exactly if the plain transaction commits, and then has stored the same.
 *
 * @param channel {@code /listener} or {@code /inbox}
 */
record InboxDifferential(Stock stock, String channel) {

  private record Result(String outcome, List<String> items, long inboxRows, long failures) {}

  /** Tries each step and each mishap, and returns one text for each wrong result. */
  List<String> differences() {
    return Stream.concat(
            Stream.of(Script.Step.values())
                .map(step -> difference("ADD " + step + " CREATED", Mishap.NONE)),
            Stream.of(Mishap.values()).map(mishap -> difference("ADD RENAME CREATED", mishap)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> difference(String script, Mishap mishap) {
    Stock.Shelf plain = stock.shelf();
    plain.postEffect("", script, mishap).send();
    if (script.contains("RENAME")) {
      assertThat(plain.added() > 0)
          .as("a transaction commits after %s", mishap)
          .isEqualTo(mishap == Mishap.NONE);
    }
    Result expected =
        plain.added() > 0
            ? new Result("acknowledged", plain.items(), 1, 0)
            : new Result("failed", Stock.UNTOUCHED, 0, channel.equals("/listener") ? 1 : 0);
    Stock.Shelf shelf = stock.shelf();
    String outcome = shelf.postEffect(channel, script, mishap).send().text();
    Result found =
        new Result(
            outcome, shelf.items(), rowsIn("inbox", shelf), rowsIn("message_failure", shelf));
    return found.equals(expected)
        ? Optional.empty()
        : Optional.of(
            "%n%s, %s%n  expected: %s%n  found:    %s".formatted(script, mishap, expected, found));
  }

  private long rowsIn(String table, Stock.Shelf shelf) {
    return stock
        .rows()
        .count("SELECT COUNT(*) FROM " + table + " WHERE message_id LIKE ?", "%" + shelf.name());
  }
}
