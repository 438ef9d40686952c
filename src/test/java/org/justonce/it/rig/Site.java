package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.UUID;
import java.util.stream.IntStream;
import org.justonce.fixture.Rows;

/**
 * A running system: a server, and the rows of its database.
 *
 * @param server the process
 * @param rows what it has written
 */
public record Site(AppServer server, Rows rows) {

  private static final int MARKERS = 10;

  /** The API for the client with orders and payments of the tenant {@code acme}. */
  public Api acme() {
    return new Api(server, Api.ACME);
  }

  /** The same rights in the tenant {@code globex}. */
  public Api globex() {
    return new Api(server, Api.GLOBEX);
  }

  /** The API for any client; null for one that does not say who it is. */
  public Api as(String apiKey) {
    return new Api(server, apiKey);
  }

  /** The provider of {@link Settlement}s, calling back. */
  public WebhookSender webhooks() {
    return new WebhookSender(as(null), Settlement.PROVIDER, ServerSetup.WEBHOOK_SECRET);
  }

  /** The broker, for one test. */
  public PaymentQueue queue() {
    return PaymentQueue.at(server.setup().brokerUrl());
  }

  /** On Derby, whose rows the test archive shows. */
  public static Site onDerby(AppServer server) {
    return new Site(server, new HttpRows(new Api(server, Api.OPERATOR)));
  }

  /**
   * Waits until whatever was sent before has been taken: markers behind it, more than there are
   * sessions that share the queue, have come through. Nothing with the id has failed.
   */
  public void awaitAllTaken(PaymentQueue queue, String id) {
    IntStream.range(0, MARKERS)
        .forEach(i -> queue.send("marker-" + i + "-" + id, "{\"type\":\"marker\"}"));
    await("markers of " + id)
        .until(
            () ->
                count("SELECT COUNT(*) FROM inbox WHERE message_id LIKE ?", "marker-%" + id)
                    == MARKERS);
    // markers overtake a message whose session is slow
    queue.awaitEmpty();
    assertThat(queue.deadMessages()).noneMatch(message -> message.contains(id));
    assertThat(
            count("SELECT COUNT(*) FROM message_failure WHERE message_id LIKE ?", "%" + id + "%"))
        .isZero();
  }

  private long count(String sql, String value) {
    return rows.count(sql, value);
  }

  /** How many requests wait for a concurrent request with the same key now. */
  public int waitingCallers() {
    return Integer.parseInt(as(Api.OPERATOR).get("/api/v1/test/waiting").send().text());
  }

  /**
   * Sends a keyed order, because a node's first one is slow. A test that holds a request calls this
   * first: the held transaction ends after 30 seconds.
   */
  public Site warmUp() {
    Call order = acme().order(TestArchive.sku(1), 1).key(UUID.randomUUID().toString());
    assertThat(order.header("Prefer", "wait=1").send().status()).isEqualTo(201);
    return this;
  }

  /** How many sessions of the database, which is one of PostgreSQL, wait for a lock now. */
  public long waitingForLocks() {
    return rows.count(
        """
        SELECT COUNT(*) FROM pg_stat_activity
        WHERE datname = current_database() AND wait_event_type = 'Lock'""");
  }

  /**
   * How many requests the server has held since its start.
   *
   * @param place where; empty for anywhere
   * @param keyPart a text in their keys
   */
  public long inside(String place, String keyPart) {
    return server
        .log()
        .lines()
        .filter(line -> line.contains("INSIDE " + place) && line.contains(keyPart))
        .count();
  }
}
