package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.platform.SqlQuery;

/** What operators have done, as rows of a list. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class AuditList {

  private static final String SELECT =
      "SELECT id, done_at, actor, action, target, reason, credential FROM audit_entry";

  @Inject private Database database;

  /** An action; its target, reason and credential may be null. */
  public record Row(
      String id,
      Instant at,
      String actor,
      String action,
      String target,
      String reason,
      String credential)
      implements Sort.Row {

    @Override
    public Long amountMinor() {
      return null;
    }
  }

  /** Which actions are wanted: those that meet all that is not null. */
  public record Filter(String actor, String action, String target, Span span) {}

  /**
   * A page of them. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for a cursor that is none
   */
  public List<Row> page(Filter filter, Paging page) {
    return new Selection(SELECT, "done_at", "CAST(-1 AS BIGINT)")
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
                    row.getString(7)));
  }

  /** All who have done something, in the order of the alphabet. Transaction: required. */
  public List<String> actors() {
    return database.read(
        new SqlQuery<>(
            "SELECT DISTINCT actor FROM audit_entry ORDER BY actor" + database.withoutWaiting(),
            row -> row.getString(1)));
  }
}
