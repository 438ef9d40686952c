package org.justonce.payment.hold;

import java.time.Instant;
import org.justonce.payment.PaymentFact;

/**
 * A provider's report of an authorization hold, active or ended.
 *
 * @param pageId the provider's id of the hosted checkout page; null when it is not known
 * @param captureBefore when the hold expires; null when it is not known
 */
public record AuthorizationFact(PaymentFact payment, String pageId, Instant captureBefore) {

  public AuthorizationFact withPageId(String newPageId) {
    return new AuthorizationFact(payment, newPageId, captureBefore);
  }
}
