package org.justonce.order.value;

import java.time.Instant;

/**
 * What a provider says about money that it holds, or has held.
 *
 * @param pageId the provider's id of the opened payment; null when it is not known
 * @param captureBefore when the hold lapses; null when it is not known
 */
public record AuthorizationFact(PaymentFact money, String pageId, Instant captureBefore) {

  /** The same on this page. */
  public AuthorizationFact on(String page) {
    return new AuthorizationFact(money, page, captureBefore);
  }
}
