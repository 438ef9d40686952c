package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.OnPostgres;
import org.justonce.stripe.StripeApi.Fault;

/** Captures 1,000 card holds while webhooks are lost and successful captures return errors. */
@OnPostgres
@Tag("proof")
class ThousandHoldsIT extends HeldOrderFixture {

  /** The number of holds to capture. An additional 10 % are cancelled. */
  private static final int CAPTURES = 1000;

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"}) // "asked" is a non-Stripe provider with lookups
  void eachHoldIsCapturedOnceOrReleased(String providerName) {
    authorize(providerName);
    List<String> orders = new ArrayList<>(List.of(order));
    while (orders.size() < CAPTURES + CAPTURES / 10) {
      order = shop.placeManualCaptureOrder();
      authorizeCurrentOrder();
      orders.add(order);
    }
    for (int run = 0;
        run < 100 && countOrders("authorization_status = 'HELD'") < orders.size();
        run++) {
      shop.advanceTime(1, Duration.ofSeconds(15));
    }
    failCaptures(Collections.nCopies(2 * CAPTURES, Fault.ERROR_AFTER_EFFECT).toArray(Fault[]::new));

    orders
        .subList(0, CAPTURES)
        .forEach(id -> assertThat(outcome(shop.capture(id, 600L))).isEqualTo("done"));
    orders.subList(CAPTURES, orders.size()).forEach(shop::cancel);
    shop.advanceMinutes(2);

    assertThat(capturedAmounts()).hasSize(CAPTURES).containsOnly(600L);
    assertThat(
            countOrders(
                "status = 'PAID' AND authorization_status = 'CAPTURED' AND paid_minor = 600"))
        .isEqualTo(CAPTURES);
    assertThat(shop.services.queryStrings("SELECT status FROM payment"))
        .hasSize(CAPTURES)
        .containsOnly("APPLIED");
    assertThat(countOrders("status = 'CANCELLED' AND authorization_status = 'RELEASED'"))
        .isEqualTo(CAPTURES / 10);
    assertThat(
            genericAccount == null
                ? shop.stripe.all("payment_intent", "status", "requires_capture").size()
                : genericAccount.heldPages().size())
        .isZero();
  }

  private int countOrders(String condition) {
    return shop.services.queryStrings("SELECT id FROM customer_order WHERE " + condition).size();
  }
}
