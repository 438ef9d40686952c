package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.SortedQuery;
import org.justonce.node.paging.TimeRange;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.sql.ListQuery;

/** Lists the audit log for the console. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class AuditList {

  private static final String SELECT =
      "SELECT id, done_at, actor, action, target, reason, credential, amount_minor, currency, outcome, order_id FROM audit_entry";

  @Inject private Database database;

  /** An operator's action on the item {@code target}. Fields after {@code action} may be null. */
  public record Row(
      String id,
      Instant at,
      String actor,
      String action,
      String target,
      String reason,
      String credential,
      Long amountMinor,
      String currency,
      String outcome,
      String orderId)
      implements Sort.Row {}

  /** The search criteria. An entry must match every field that is not null. */
  public record Filter(String actor, String action, String target, TimeRange span) {}

  /**
   * Returns a page of the matching entries. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for an invalid cursor
   */
  public List<Row> page(Filter filter, Paging page) {
    return new SortedQuery(SELECT, "done_at", "COALESCE(amount_minor, -1)")
        .and("actor = ?", filter.actor())
        .and("action = ?", filter.action())
        .and("target = ?", filter.target())
        .within(filter.span())
        .read(
            database,
            page,
            row ->
                new Row(
                    row.getString(1),
                    row.getTimestamp(2).toInstant(),
                    row.getString(3),
                    row.getString(4),
                    row.getString(5),
                    row.getString(6),
                    row.getString(7),
                    row.getObject(8, Long.class),
                    row.getString(9),
                    row.getString(10),
                    row.getString(11)));
  }

  /** Returns all actors alphabetically, with one index lookup each. Transaction: required. */
  public List<String> actors() {
    return Stream.iterate(actorAfter(""), Objects::nonNull, this::actorAfter).toList();
  }

  private String actorAfter(String actor) {
    return new ListQuery("SELECT actor FROM audit_entry")
        .orderBy("actor")
        .after(actor)
        .firstRow(database, row -> row.getString(1))
        .orElse(null);
  }
}
