package org.justonce.it.library;

import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.example.bank.Teller;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gzip;
import org.justonce.it.rig.Rows;

/**
 * A test client for the example application {@code bank}. It runs named cases, and describes their
 * responses and stored rows as strings that can be compared between releases.
 */
record BankClient(AppServer server, Rows rows) {

  static final String TABLES_DDL =
      """
      CREATE TABLE account (id VARCHAR(64) PRIMARY KEY, version INTEGER, balance INTEGER,
        label VARCHAR(64), partner VARCHAR(64));
      CREATE TABLE booking (id VARCHAR(36) PRIMARY KEY, customer VARCHAR(64), text VARCHAR(64))""";

  /** The cases with a JAX-RS filter. A name's three words are endpoint, action and filter. */
  static final List<String> FILTER_CASES =
      List.of(
          "transactional BOOK login",
          "transactional BOOK fee",
          "transactional DEBIT if-match",
          "transactional BOOK envelope",
          "transactional BOOK accepted",
          "transactional FAIL accepted",
          "transactional FAIL audit",
          "transactional BOOK gzip",
          "transactional BOOK prefix");

  /** The cases in which a response filter sets or reads a status, and those of the servlet API. */
  private static final List<String> STATUS_CASES =
      List.of(
          "transactional BOOK outer-error",
          "transactional BOOK outer-rejection",
          "transactional BOOK default-error",
          "transactional BOOK inner-error",
          "transactional BOOK_SILENTLY outer-error",
          "transactional BOOK_SILENTLY inner-error",
          "transactional BOOK_SILENTLY audit",
          "transactional BOOK_THEN_FORBID accepted",
          "transactional BOOK_THEN_FORBID inner-not-found",
          "transactional UNDECLARED_CHECKED outer-error",
          "direct redirect",
          "direct created,flush,entity",
          "direct forbidden",
          "direct redirect,throw");

  /** Empties the tables, runs all cases, and returns the results by case name. */
  Map<String, String> runAllCases() {
    clearTables();
    Map<String, String> results = new TreeMap<>();
    for (String endpoint : List.of("optional", "required", "transactional", "ejb")) {
      for (Teller.Action action : Teller.Action.values()) {
        results.computeIfAbsent(endpoint + " " + action, this::sendTwice);
      }
    }
    FILTER_CASES.forEach(caseName -> results.put(caseName, sendTwice(caseName)));
    STATUS_CASES.forEach(caseName -> results.put(caseName, sendTwice(caseName)));
    for (String filter : List.of("accepted", "envelope", "gzip", "prefix")) {
      results.put("record with " + filter, storedResponse("transactional BOOK " + filter));
    }
    results.put(
        "inbox catches",
        call("POST", "/deposits/inbox", "inbox").send().text() + " | " + storedRows("inbox"));
    results.put("event of another application", relayForeignEvent());
    results.put(
        "Faces action",
        server.status("/bank/open.xhtml?customer=page") + " | " + storedRows("page"));
    deposit("twice");
    results.put("message twice", deposit("twice"));
    results.put("listener catches", deposit("catches"));
    return results;
  }

  /** The record of a case, as a node of an earlier release would find it. */
  private String storedResponse(String caseName) {
    return rows.run(
            """
            SELECT concat_ws(' ', status, headers, convert_from(body, 'UTF8'))
            FROM idempotency_record WHERE idempotency_key = ?""",
            customerOf(caseName))
        .toString();
  }

  /** Stores an event that another application has reserved, and lets the bank send a later one. */
  private String relayForeignEvent() {
    rows.run(
        """
        INSERT INTO outbox (id, stream, sequence, type, payload, created_at, claimed_by)
        VALUES (?, 'foreign', 1, 'rained', '{}', now(), '@0000000000000000')""",
        Generators.timeBasedEpochGenerator().generate().toString());
    String sent = "SELECT id FROM outbox WHERE sent_at IS NOT NULL AND stream = ?";
    // Two rounds of the relay, because the first one may have begun before the insert.
    for (String round : List.of("first", "second")) {
      String caseName = "transactional BOOK_THEN_APPEND " + round;
      send(caseName);
      await().until(() -> !rows.run(sent, customerOf(caseName)).isEmpty());
    }
    return rows.run(sent, "foreign").isEmpty() ? "left alone" : "sent to the bank's topic";
  }

  void clearTables() {
    for (String table : List.of("account", "booking", "idempotency_record", "inbox", "outbox")) {
      rows.run("DELETE FROM " + table);
    }
  }

  private String sendTwice(String caseName) {
    String customer = customerOf(caseName);
    rows.run(
        "INSERT INTO account VALUES (?, 1, 100, NULL, NULL), (?, 1, 100, NULL, ?)",
        customer + "-a",
        customer + "-b",
        customer + "-a");
    String first = send(caseName);
    String retry = send(caseName);
    return String.join(
        " | ", first, retry.equals("replayed " + first) ? "replayed" : retry, storedRows(customer));
  }

  static String customerOf(String caseName) {
    return caseName.replace(' ', '.').replace(',', '.');
  }

  /** Sends the case's request with an idempotency key, and describes the response. */
  String send(String caseName) {
    String[] words = caseName.split(" ", -1);
    Answer response =
        call("POST", "/teller/%s?action=%s".formatted(words[0], words[1]), customerOf(caseName))
            .key(customerOf(caseName))
            .header("Filter", words.length > 2 ? words[2] : "none")
            .send();
    String body =
        response.header("Content-Encoding").isPresent()
            ? "gzip of " + new String(Gzip.unpack(response.body()), StandardCharsets.UTF_8)
            : response.text();
    return (response.isReplay() ? "replayed " : "")
        + (response.code().isEmpty() && response.status() < 500
            ? (response.status() + " " + body).strip().replaceAll("\\s+", " ")
            : response.summary());
  }

  private String deposit(String customer) {
    return call("POST", "/deposits", customer).send().text() + " | " + storedRows(customer);
  }

  /** The customer's accounts, bookings and events. */
  String storedRows(String customer) {
    return rows.run(
            """
        SELECT text FROM (
          SELECT 1 AS kind, id, concat_ws(' ', balance, label, CASE WHEN partner LIKE '%-b' THEN 'linked' END) AS text
          FROM account WHERE left(id, -2) = ?
          UNION ALL SELECT 2, text, text FROM booking WHERE customer = ?
          UNION ALL SELECT 3, id, 'event' FROM outbox WHERE stream = ?) AS stored
        ORDER BY kind, id""",
            customer, customer, customer)
        .toString();
  }

  /** Returns whether the WAR with this name is deployed and responds. */
  boolean isServedBy(String archiveName) {
    try {
      return call("GET", "/teller", "").send().text().equals(archiveName);
    } catch (UncheckedIOException notListening) {
      return false;
    }
  }

  private Call call(String method, String path, String body) {
    return new Call(
            server.http(),
            server.uri("/bank/api" + path),
            method,
            HttpRequest.BodyPublishers.ofString(body))
        .header("Content-Type", "text/plain");
  }
}
