package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import org.justonce.payment.Arrival;
import org.justonce.platform.Database;

/** Lets operators list and end the payment attempts of an order. */
@ApplicationScoped
@Transactional
public class PaymentAttempts {

  @Inject private PaymentRequests paymentRequests;
  @Inject private PaymentRequestStore store;
  @Inject private Database database;

  /** All attempts of an order, oldest first. Transaction: required. */
  public List<PaymentAttemptView> list(String orderId) {
    database.connect();
    List<PaymentAttempt> attempts = store.attempts(orderId);
    List<PaymentRequest> openRequests = store.findOpen(orderId);
    return attempts.stream().map(each -> each.view(openPaymentId(each, openRequests))).toList();
  }

  private static String openPaymentId(PaymentAttempt attempt, List<PaymentRequest> openRequests) {
    return openRequests.stream()
        .filter(request -> request.provider().equals(attempt.provider()))
        .map(request -> request.payment().id())
        .findFirst()
        .orElse(null);
  }

  /**
   * Ends an attempt that is under way, so that the next payment request gets a new checkout page.
   * Transaction: required.
   *
   * @param attempt the attempt's number in the list
   * @param arrival who ends the attempt, and why
   * @return false when the attempt has already ended, or there is none with this number
   */
  public boolean end(String orderId, String provider, int attempt, Arrival arrival) {
    database.connect();
    return paymentRequests.endAttempt(orderId, provider, attempt, arrival);
  }
}
