package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.example.stock.Mishaps.Mishap;
import org.example.stock.web.Script;

/**
 * Tests the inbox (message deduplication) by running the same steps in a plain transaction and as a
 * message, each on its own "shelf" of example item rows. The message must be acknowledged exactly
 * if the transaction commits, and must store the same rows.
 *
 * @param channel the path that delivers the message: {@code /listener} or {@code /inbox}
 */
record InboxDifferential(StockClient stock, String channel) {

  private record Result(
      String outcome, List<String> items, long events, long inboxRows, long failureRows) {}

  /** Runs each script step and each injected fault, and describes every mismatch. */
  List<String> differences() {
    return Stream.concat(
            Stream.of(Script.Step.values())
                .map(step -> difference("ADD " + step + " CREATED", Mishap.NONE)),
            Stream.of(Mishap.values()).map(fault -> difference("ADD RENAME CREATED", fault)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> difference(String script, Mishap fault) {
    StockClient.Shelf baseline = stock.newShelf();
    baseline.postScript("", script, fault).send();
    if (script.contains("RENAME")) {
      assertThat(baseline.addedItemCount() > 0)
          .as("a transaction commits after %s", fault)
          .isEqualTo(fault == Mishap.NONE);
    }
    Result expected =
        baseline.addedItemCount() > 0
            ? new Result("acknowledged", baseline.items(), 0, 1, 0)
            : failed();
    StockClient.Shelf shelf = stock.newShelf();
    String outcome = shelf.postScript(channel, script, fault).send().text();
    Result actual = result(outcome, shelf);
    return actual.equals(expected)
        ? Optional.empty()
        : Optional.of(
            "%n%s, %s%n  expected: %s%n  found:    %s".formatted(script, fault, expected, actual));
  }

  /** Runs a script that throws after it has appended an event, and describes what it has left. */
  Optional<String> remainsOf(Script script) {
    StockClient.Shelf shelf = stock.newShelf();
    Result actual =
        result(shelf.postScriptWithEvent(channel, script.toString()).send().text(), shelf);
    return actual.equals(failed())
        ? Optional.empty()
        : Optional.of("%n%s%n  expected: %s%n  found:    %s".formatted(script, failed(), actual));
  }

  private Result failed() {
    return new Result(
        "failed", StockClient.INITIAL_ITEMS, 0, 0, channel.equals("/listener") ? 1 : 0);
  }

  private Result result(String outcome, StockClient.Shelf shelf) {
    return new Result(
        outcome,
        shelf.items(),
        shelf.eventCount(),
        countRows("inbox", shelf),
        countRows("message_failure", shelf));
  }

  private long countRows(String table, StockClient.Shelf shelf) {
    return stock
        .rows()
        .count("SELECT COUNT(*) FROM " + table + " WHERE message_id LIKE ?", "%" + shelf.name());
  }
}
