package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.OnPostgres;
import org.justonce.stripe.StripeApi.Fault;

/** Captures 1,000 holds while webhooks are lost and each successful capture returns an error. */
@OnPostgres
@Tag("proof")
class ThousandHoldsIT extends HeldOrderContract {

  /** This many holds are captured. Another tenth as many are cancelled. */
  private static final int CAPTURED = 1000;

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void eachHoldIsCapturedOnceOrReleased(String providerName) {
    authorize(providerName);
    List<String> orders = new ArrayList<>(List.of(order));
    while (orders.size() < CAPTURED + CAPTURED / 10) {
      order = shop.placeManual();
      authorizeAgain();
      orders.add(order);
    }
    for (int run = 0; run < 100 && count("authorization_status = 'HELD'") < orders.size(); run++) {
      shop.pass(1, Duration.ofSeconds(15));
    }
    failCaptures(Collections.nCopies(2 * CAPTURED, Fault.FAILED_AFTER).toArray(Fault[]::new));

    orders
        .subList(0, CAPTURED)
        .forEach(one -> assertThat(outcome(shop.capture(one, 600L))).isEqualTo("done"));
    orders.subList(CAPTURED, orders.size()).forEach(shop::cancel);
    shop.passMinutes(2);

    assertThat(capturedAmounts()).hasSize(CAPTURED).containsOnly(600L);
    assertThat(count("status = 'PAID' AND authorization_status = 'CAPTURED' AND paid_minor = 600"))
        .isEqualTo(CAPTURED);
    assertThat(shop.books.strings("SELECT status FROM payment"))
        .hasSize(CAPTURED)
        .containsOnly("APPLIED");
    assertThat(count("status = 'CANCELLED' AND authorization_status = 'RELEASED'"))
        .isEqualTo(CAPTURED / 10);
    assertThat(
            account == null
                ? shop.stripe.all("payment_intent", "status", "requires_capture").size()
                : account.heldPages().size())
        .isZero();
  }

  private int count(String condition) {
    return shop.books.strings("SELECT id FROM customer_order WHERE " + condition).size();
  }
}
