package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import org.justonce.order.value.Arrival;
import org.justonce.platform.Database;

/** The attempts to have an order paid at providers, for operators. */
@ApplicationScoped
@Transactional
public class PaymentAttempts {

  @Inject private PaymentRequests requests;
  @Inject private PaymentRequestStore store;
  @Inject private Database database;

  /** All of an order, the first ones first. Transaction: required. */
  public List<JsonObject> list(String orderId) {
    database.connect();
    List<PaymentAttempt> attempts = new ArrayList<>(store.attempts(orderId));
    List<PaymentRequest> open = store.open(orderId);
    for (PaymentRequest one : open) {
      List<PaymentAttempt> same =
          attempts.stream().filter(each -> each.provider().equals(one.provider())).toList();
      if (same.stream().allMatch(PaymentAttempt::isEnded)) {
        attempts.add(PaymentAttempt.ofOldRelease(orderId, one.provider(), same.size() + 1));
      }
    }
    return attempts.stream().map(each -> each.json(paymentOf(each, open))).toList();
  }

  private static String paymentOf(PaymentAttempt attempt, List<PaymentRequest> open) {
    return open.stream()
        .filter(one -> one.provider().equals(attempt.provider()))
        .map(one -> one.payment().id())
        .findFirst()
        .orElse(null);
  }

  /**
   * Ends an attempt that is under way, so that the next payment request opens a new payment.
   *
   * <p>Transaction: required.
   *
   * @param attempt its number in the list
   * @param arrival who says so, and why
   * @return false when it has ended before, or there is none with this number
   */
  public boolean end(String orderId, String provider, int attempt, Arrival arrival) {
    database.connect();
    return requests.endAttempt(orderId, provider, attempt, arrival);
  }
}
