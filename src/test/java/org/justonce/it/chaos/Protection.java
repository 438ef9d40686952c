package org.justonce.it.chaos;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.justonce.idempotency.claim.ForgetfulStore;
import org.justonce.idempotency.claim.UnfencedStore;
import org.justonce.idempotency.transaction.LateCommit;
import org.justonce.idempotency.transaction.LateCommitFilter;
import org.justonce.messaging.inbox.ForgetfulInbox;

/** What a campaign can be run without, to see that it notices. */
enum Protection {
  /** The record of an answered key. */
  RECORD(
      List.of(ForgetfulStore.class),
      Map.of(),
      "",
      "pause server",
      2,
      Set.of("each key has one answer", "each intent has one order")),

  /** That a claim has to hold its key still when it completes. */
  FENCE(
      List.of(UnfencedStore.class),
      Map.of(),
      "",
      "pause server beyond its leases",
      3,
      Set.of("each leased job ran once")),

  /** The row of a delivery that has taken effect. */
  INBOX(
      List.of(ForgetfulInbox.class),
      Map.of(),
      "",
      "pause server",
      2,
      Set.of("each delivery took effect once")),

  /** One row for each payment fact. */
  UNIQUE_INDEXES(
      List.of(),
      Map.of(),
      """
      ALTER TABLE payment DROP CONSTRAINT payment_fact_unique,
        DROP CONSTRAINT payment_order_fact_unique""",
      "pause server",
      4,
      Set.of("each settled payment is kept once")),

  /** The id by which the broker knows an event that is sent again. */
  OUTBOX_DUPLICATE_ID(
      List.of(),
      Map.of("justonce.outbox.duplicate-id-property", "unknown_to_the_broker"),
      "",
      "kill server relay_after_sending",
      2,
      Set.of("events arrive once")),

  /** That nothing is answered before it is committed. */
  COMMIT_BEFORE_ANSWER(
      List.of(LateCommit.class, LateCommitFilter.class),
      Map.of(),
      "",
      "kill server api_before_commit",
      6,
      Set.of("each answer has its record"));

  private final List<Class<?>> classes;
  private final Map<String, String> settings;
  private final String sql;
  private final String blow;
  private final int blows;
  private final Set<String> broken;

  Protection(
      List<Class<?>> classes,
      Map<String, String> settings,
      String sql,
      String blow,
      int blows,
      Set<String> broken) {
    this.classes = classes;
    this.settings = settings;
    this.sql = sql;
    this.blow = blow;
    this.blows = blows;
    this.broken = broken;
  }

  /** The classes that take the protection out of the archive. */
  List<Class<?>> classes() {
    return classes;
  }

  /** The settings that take it out. */
  Map<String, String> settings() {
    return settings;
  }

  /** The statement that takes it out of the database, or nothing. */
  String sql() {
    return sql;
  }

  /** What has to befall servers so that it is missed. */
  String blow() {
    return blow;
  }

  /** How often. */
  int blows() {
    return blows;
  }

  /** The invariants that the audit has to find broken. */
  Set<String> broken() {
    return broken;
  }
}
