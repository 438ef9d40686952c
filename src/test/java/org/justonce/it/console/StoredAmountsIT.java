package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests the pages that show notes and reasons as release 1.3.0 stored them. */
@Tag("landing")
class StoredAmountsIT {

  private static final String STORED = "At most 500 EUR in minor units can be refunded.";
  private static final String FORMATTED = "At most €5.00 can be refunded.";

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final ConsolePages operator;

  StoredAmountsIT(TestBed bed) {
    app = bed.onPostgres();
    operator = ConsolePages.of(app, Api.OPERATOR);
  }

  @Test
  void whyARequestFailedIsFormattedOnItsPageAndInTheOrdersHistory() {
    String order = new ConsoleFixtures(app).placeOrder(app.acme(), id, 900);
    app.rows()
        .run(
            """
            INSERT INTO approval (id, kind, subject, order_id, tenant, amount_minor, currency, command, reason,
              requested_by, requester, requested_at, status, decided_by, decided_at, note)
            SELECT ?, 'REFUND', id, id, tenant, 900, 'EUR', '{}', 'late',
              'ann', 'ann', created_at, 'FAILED', 'bob', created_at + INTERVAL '1 hour', ?
            FROM customer_order WHERE id = ?""",
            id,
            STORED,
            order);

    assertThat(operator.read("approval.xhtml?id=" + id)).contains(FORMATTED);
    assertThat(operator.read("order.xhtml?id=" + order)).contains(FORMATTED);
  }

  @Test
  void theAuditLogFormatsAProductsPriceButNotAnOperatorsReason() {
    audit("PRODUCT_SAVED", "1290 EUR in minor units");
    audit("ORDER_REFUNDED", STORED);

    String page = "audit.xhtml?target=" + id;
    assertThat(operator.read(page)).contains("€12.90", STORED);
    assertThat(operator.open(page + "&format=csv").text()).contains("€12.90", STORED);
  }

  private void audit(String action, String reason) {
    app.rows()
        .run(
            "INSERT INTO audit_entry (id, done_at, actor, action, target, reason) VALUES (?, CURRENT_TIMESTAMP, 'ann', ?, ?, ?)",
            UUID.randomUUID().toString(),
            action,
            id,
            reason);
  }
}
