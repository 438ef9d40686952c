package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.example.stock.Mishaps.Mishap;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;

/**
 * A test client for one deployment of the stock-keeping example application.
 *
 * @param root the deployment's context root
 */
record StockClient(AppServer server, Rows rows, String root) {

  /** One test's rows in the table {@code item}. It starts with items named "first" and "taken". */
  record Shelf(StockClient stock, String name, String firstItemId) {

    /** Returns a POST for this shelf, for example to resource "items" and operation "/new". */
    Call post(String resource, String operation, String body) {
      return stock.post(
          "/%s/%s%s?first=%s".formatted(resource, name, operation, firstItemId), body);
    }

    /** Returns a POST that runs the script via "/listener", "/inbox" or, for "", plain REST. */
    Call postScript(String channel, String script, Mishap fault) {
      return stock.post(
          "/effects/%s%s?first=%s&mishap=%s".formatted(name, channel, firstItemId, fault), script);
    }

    /** Like {@link #postScript}, with an event that is appended before the script runs. */
    Call postScriptWithEvent(String channel, String script) {
      return stock.post(
          "/effects/%s%s?first=%s&event=true".formatted(name, channel, firstItemId), script);
    }

    /** Returns a POST to the servlet that adds an item to this shelf once. */
    Call restock(String moreParameters) {
      return new Call(
          stock.server.http(),
          stock.server.uri(stock.root + "/restock?shelf=" + name + moreParameters),
          "POST",
          HttpRequest.BodyPublishers.noBody());
    }

    long eventCount() {
      return stock.rows.events(name, "item.stocked");
    }

    /** Returns how many wrong PINs are counted: by added items, raised versions or events. */
    long countedAttempts() {
      return addedItemCount()
          + stock.rows.count("SELECT version - 1 FROM item WHERE id = ?::bigint", firstItemId)
          + stock.rows.count("SELECT COUNT(*) FROM outbox WHERE stream LIKE ?", name + "%");
    }

    /** Returns a POST to the operation that reads a form from the servlet request. */
    Call postForm() {
      return post("items", "/form", "name=tea")
          .key(name)
          .replacing("Content-Type", "application/x-www-form-urlencoded");
    }

    /** Returns one line for each item, with its name, version and secret. */
    List<String> items() {
      return stock.rows.run(
          "SELECT concat_ws(' ', name, version, secret) FROM item WHERE shelf = ? ORDER BY name",
          name);
    }

    int addedItemCount() {
      return items().size() - INITIAL_ITEMS.size();
    }

    /** Returns the name of the item with this id in brackets, or "[]" if there is none. */
    String itemName(String id) {
      return stock
          .rows
          .run("SELECT name FROM item WHERE shelf = ? AND id = ?::bigint", name, id)
          .toString();
    }
  }

  /** The rows of a new shelf, each as the values of its columns name, version and secret. */
  static final List<String> INITIAL_ITEMS = List.of("first 1 secret", "taken 1 secret");

  Shelf newShelf() {
    String name = UUID.randomUUID().toString();
    List<String> ids =
        rows.run(
            """
            INSERT INTO item (shelf, name, version, secret)
            VALUES (?, 'first', 1, 'secret'), (?, 'taken', 1, 'secret') RETURNING id""",
            name,
            name);
    return new Shelf(this, name, ids.get(0));
  }

  Call post(String path, String body) {
    return call("POST", path, body).header("Content-Type", "text/plain");
  }

  /** Returns the response body, or an empty string if the server does not respond. */
  String get(String path) {
    try {
      return call("GET", path, "").send().text();
    } catch (UncheckedIOException e) {
      return "";
    }
  }

  /** Calls the operators' resource; a POST gives a reason. */
  Answer asOperator(String method, String path) {
    return call(method, path, method.equals("POST") ? "{\"reason\":\"a test\"}" : "")
        .header("Content-Type", "application/json")
        .header("User", "operator")
        .send();
  }

  Call call(String method, String path, String body) {
    return new Call(
        server.http(),
        server.uri(root + "/api" + path),
        method,
        HttpRequest.BodyPublishers.ofString(body));
  }

  /** Sends a request, and asserts a non-retryable rejection and a log message. */
  void assertRejected(Call call, String summary, String logMessage) {
    int before = server.log().length();

    Answer response = call.send();

    assertThat(response.summary()).as(response.text()).isEqualTo(summary);
    assertThat(response.json().getBoolean("retryable")).isFalse();
    await().untilAsserted(() -> assertThat(server.log().substring(before)).contains(logMessage));
  }

  /** Asserts that 32 identical concurrent requests add one row, and that a retry is replayed. */
  void assertIdempotent(String resource) {
    Shelf shelf = newShelf();
    List<CompletableFuture<Answer>> responses =
        Stream.generate(() -> shelf.post(resource, "/new", "").key(shelf.name()))
            .limit(32)
            .map(Call::sendAsync)
            .toList();

    assertThat(responses.stream().map(CompletableFuture::join).map(Answer::summary))
        .contains("200")
        .isSubsetOf("200", "409 idempotency-request-in-progress");
    assertThat(shelf.addedItemCount()).isEqualTo(1);
    assertThat(shelf.post(resource, "/new", "").key(shelf.name()).send().isReplay()).isTrue();
  }

  /** Sends a wrong PIN twice with one key, and once with another. */
  void assertAttempts(String operation, String attempt, boolean replayed, int counted) {
    Shelf shelf = newShelf();
    List<Answer> responses =
        Stream.of("a", "a", "b")
            .map(key -> shelf.post("attempts", operation, attempt).key(key + shelf.name()).send())
            .toList();

    String name = attempt + " " + operation;
    assertThat(responses).as(name).map(Answer::status).allMatch(s -> attempt.endsWith(" " + s));
    assertThat(shelf.countedAttempts()).as(name).isEqualTo(counted);
    assertThat(responses).as(name).map(Answer::isReplay).containsExactly(false, replayed, false);
  }

  /** Sends 32 identical messages, and asserts that they add one row and one event. */
  void assertDeduplicated() {
    Shelf shelf = newShelf();
    int before = Integer.parseInt(get("/mail"));

    String event = post("/mail/" + shelf.name() + "?copies=32", "").send().text();

    assertThat(event).contains("item.stocked");
    await().until(() -> get("/mail").equals(String.valueOf(before + 32)));
    assertThat(shelf.addedItemCount()).isEqualTo(1);
    assertThat(rows.events(shelf.name(), "item.stocked")).isEqualTo(1);
  }

  /**
   * Sends an object message that always fails, and twice one that fails in its first two attempts.
   * Asserts that the first keeps its failure row, and that the second takes effect once.
   */
  void assertScansAreRedelivered() {
    Shelf dead = newShelf();
    post("/mail/" + dead.name() + "/scan?failures=99", "").send();
    String failureSql =
        "SELECT COUNT(*) FROM message_failure WHERE reason = ? AND delivery_count > 2";
    String reason = "No scanner for " + dead.name();
    await().until(() -> rows.count(failureSql, reason) == 1);

    Shelf shelf = newShelf();
    Call scan = post("/mail/" + shelf.name() + "/scan?failures=2", "");
    int before = Integer.parseInt(get("/mail"));
    for (int sent = 1; sent <= 2; sent++) {
      scan.send().assertStatus(204);
      String received = String.valueOf(before + sent);
      await().until(() -> get("/mail").equals(received));
    }

    assertThat(shelf.addedItemCount()).isOne();
    assertThat(dead.addedItemCount()).isZero();
    assertThat(rows.run("SELECT reason FROM message_failure WHERE consumer = 'scans'"))
        .contains(reason)
        .noneMatch(text -> text.contains(shelf.name()));
  }
}
