package org.justonce.it.chaos;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Settlement;

/**
 * Checks that each payment row stands for one report that was sent. A shop's claim and the
 * provider's equal report share a row. If the provider first reports more than was claimed, the
 * claim and that report have a row each, and a third row holds the excess.
 */
final class ReportAudit {

  private static final String ROWS_AS_REPORTS =
      """
      SELECT provider || ' ' || COALESCE(shared_ref, provider_ref) || ' ' || claimed_order_id || ' '
        || TRIM(CAST(amount_minor AS CHAR(20))) FROM payment WHERE""";

  /** Claims whose receipt lacks its one correcting report, or does not add up to that report. */
  private static final String WRONG_CORRECTIONS =
      """
      SELECT c.provider_ref FROM payment c WHERE c.claim = 'MERGED' AND 1 <> (
        SELECT COUNT(*) FROM payment r WHERE r.receipt_id = c.id AND r.status = 'DISMISSED'
          AND r.amount_minor = c.amount_minor + (SELECT SUM(e.amount_minor) FROM payment e WHERE e.split_id = r.id))""";

  private static final String EXCESSES_WITHOUT_CORRECTION =
      """
      SELECT e.provider_ref FROM payment e WHERE e.split_id IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM payment r JOIN payment c ON c.id = r.receipt_id
        WHERE r.id = e.split_id AND r.status = 'DISMISSED' AND c.claim = 'MERGED')""";

  private final Set<String> claims = ConcurrentHashMap.newKeySet();
  private final Set<String> providerReports = ConcurrentHashMap.newKeySet();

  /** Notes a payment that a shop has reported, and that the response has called new. */
  void addClaim(Settlement money) {
    claims.add(describe(money));
  }

  /** Notes a payment that a provider has reported by webhook or message. */
  void addProviderReport(Settlement money) {
    providerReports.add(describe(money));
  }

  List<String> breaches(Rows rows) {
    Set<String> unstored = new HashSet<>(providerReports);
    unstored.addAll(claims);
    List<String> breaches = new ArrayList<>();
    Set<String> uncorrectedClaims = new HashSet<>(claims);
    for (String row : rows.run(ROWS_AS_REPORTS + " claim = 'MERGED'")) {
      if (!uncorrectedClaims.remove(row)) {
        breaches.add(row + " is recorded twice, or was never claimed so");
      } else if (!providerReports.contains(row)) {
        unstored.remove(row);
      }
    }
    rows.run(ROWS_AS_REPORTS + " split_id IS NULL AND COALESCE(claim, '') <> 'MERGED'").stream()
        .filter(row -> !unstored.remove(row))
        .forEach(row -> breaches.add(row + " is recorded twice, or was never reported so"));
    unstored.forEach(report -> breaches.add(report + " is not recorded"));
    rows.run(WRONG_CORRECTIONS)
        .forEach(claim -> breaches.add(claim + " does not add up to its provider's amount"));
    rows.run(EXCESSES_WITHOUT_CORRECTION)
        .forEach(excess -> breaches.add(excess + " is the excess of no corrected claim"));
    return breaches;
  }

  private static String describe(Settlement money) {
    return String.join(
        " ",
        money.provider(),
        money.providerRef(),
        money.orderId(),
        String.valueOf(money.amountMinor()));
  }
}
