package org.justonce.payment.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Transactions;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.ProviderTenants;

/** Tests which payments a locked receipt agrees to change. */
class LockedReceiptTest extends MoneyFixture {

  @Test
  void itChangesOnlyThePaymentsThatItHasLocked() {
    String ownId = transfer("own", null, 100);
    String otherId = transfer("other", null, 200);

    inTransaction(
        store -> {
          LockedReceipt receipt = lock(store, ownId);
          Payment copy = receipt.row(ownId);
          Payment ofOtherReceipt = lock(store, otherId).payment(otherId);
          Payment onlyFound = store.payments().find(ownId).orElseThrow();

          assertThatIllegalArgumentException().isThrownBy(() -> receipt.recordAgain(copy, 1));
          assertThatIllegalArgumentException().isThrownBy(() -> receipt.recordAgain(onlyFound, 2));
          assertThatIllegalArgumentException()
              .isThrownBy(() -> receipt.recordAgain(ofOtherReceipt, 3));
          receipt.recordAgain(receipt.payment(ownId), 150);
        });

    assertThat(waitingAmounts()).containsExactlyInAnyOrder("150", "200");
  }

  @Test
  void absorbingASecondLoadOfItselfAddsItsLocksButNoRows() {
    String id = transfer("tx", null, 100);

    inTransaction(
        store -> {
          LockedReceipt receipt = lock(store, id);
          LockedReceipt secondLoad = lock(store, id);
          Payment payment = secondLoad.payment(id);

          receipt.absorb(secondLoad);
          receipt.recordAgain(payment, 150);

          assertThat(receipt.rows()).hasSize(1);
        });

    assertThat(waitingAmounts()).containsExactly("150");
  }

  private static LockedReceipt lock(ReceiptStore store, String paymentId) {
    return store.lock(store.lockTargetsOf(paymentId).orElseThrow());
  }

  private void inTransaction(Consumer<ReceiptStore> work) {
    Transactions transactions = shop.services.transactions;
    PaymentStore payments =
        new PaymentStore(
            transactions.entityManager,
            transactions.database,
            new ProviderTenants(_ -> Optional.empty()));
    transactions.commit(
        () -> {
          work.accept(
              new ReceiptStore(payments, shop.services.reversalStore, transactions.database));
          return null;
        });
  }
}
