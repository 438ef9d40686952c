package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.job.JobSchedule;
import org.justonce.order.id.OrderIds;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.sql.StoredInstant;

/**
 * Applies the reports of holds that were ignored because a restore had lost their order, once the
 * shop has placed that order again under {@linkplain OrderIds its old id}.
 */
@ApplicationScoped
public class EarlyHolds {

  /** How long after a restore reports are searched. Most holds last no longer. */
  private static final Duration SEARCH_DURATION = Duration.ofDays(7);

  private static final String IGNORED_REPORTS =
      """
      SELECT id, provider, delivery_id, body FROM provider_event
      WHERE reason = 'unknown-subject' AND type IN ('%s', '%s') AND\s"""
          .formatted(PaymentEventReader.AUTHORIZED, PaymentEventReader.AUTHORIZATION_ENDED);

  private record Report(String id, String deliveryId, PaymentEvent.OfHold event) {}

  private AuthorizationEvents authorizationEvents;
  private Database database;

  /** For the container. */
  EarlyHolds() {}

  @Inject
  public EarlyHolds(AuthorizationEvents authorizationEvents, Database database) {
    this.authorizationEvents = authorizationEvents;
    this.database = database;
  }

  void schedule(@Observes JobSchedule jobs, EarlyHolds proxy) {
    jobs.forEach(Duration.ofSeconds(5), "Search for early holds", proxy::find, proxy::apply);
  }

  /** The ids of the reports since a recent restore whose order exists now, oldest first. */
  @Transactional
  public List<String> find() {
    String orderSql = "SELECT 1 FROM customer_order WHERE id = ? AND manual_capture = 1";
    String condition =
        "repeated_at > ? AND body LIKE '%" + OrderIds.SQL_PATTERN + "' ORDER BY received_at, id";
    return database
        .read(
            "SELECT complete_until FROM recovery WHERE noticed_at > ? ORDER BY complete_until",
            row -> row.getTimestamp(1),
            Timestamp.from(StoredInstant.now().minus(SEARCH_DURATION)))
        .stream()
        .limit(1)
        .flatMap(lostSince -> read(condition, lostSince).stream())
        .filter(report -> !database.read(orderSql, row -> true, orderOf(report)).isEmpty())
        .map(Report::id)
        .toList();
  }

  /** Applies a report, which then no longer counts as ignored. A repetition changes nothing. */
  @Transactional
  public void apply(String reportId) {
    for (Report report : read("id = ?", reportId)) {
      Arrival arrival = new Arrival(Door.CALLBACK, report.deliveryId(), null);
      if (authorizationEvents.tryApply(report.event(), arrival)) {
        database.execute("DELETE FROM provider_event WHERE id = ?", reportId);
      }
    }
  }

  private List<Report> read(String condition, Object value) {
    SqlQuery.RowReader<Stream<Report>> reader =
        row ->
            PaymentEventReader.ofCallback(row.getString(2), row.getString(4))
                    instanceof PaymentEvent.OfHold event
                ? Stream.of(new Report(row.getString(1), row.getString(3), event))
                : Stream.empty();
    return database.read(IGNORED_REPORTS + condition, reader, value).stream()
        .flatMap(Function.identity())
        .toList();
  }

  private static String orderOf(Report report) {
    return report.event().fact().payment().orderId();
  }
}
