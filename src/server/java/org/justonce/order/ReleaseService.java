package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.sql.StoredInstant;

/**
 * Records a provider's answer to which of its refunds, if any, only released the uncaptured rest of
 * a hold. Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class ReleaseService {
  private OrderStore orders;
  private AuthorizationStore holds;
  private AuthorizationLifecycle authorizations;
  private ReceiptLocks locks;
  private ReceiptBookkeeper bookkeeper;

  /** For the container. */
  public ReleaseService() {}

  @Inject
  ReleaseService(
      OrderStore orders,
      AuthorizationStore holds,
      AuthorizationLifecycle authorizations,
      ReceiptLocks locks,
      ReceiptBookkeeper bookkeeper) {
    this.orders = orders;
    this.holds = holds;
    this.authorizations = authorizations;
    this.locks = locks;
    this.bookkeeper = bookkeeper;
  }

  /**
   * Returns the captured holds about whose release the provider must be asked. An untracked hold
   * that needs no lookup is finished here.
   *
   * @param targetId the id of an order, or of an untracked hold
   */
  public List<AuthorizationSnapshot> prepareLookups(String targetId, String provider) {
    List<PaymentAuthorization> locked = lockHolds(targetId);
    for (PaymentAuthorization hold : locked) {
      if (hold.isUntracked() && !(hold.awaitsReleaseLookup() && holds.hasPossibleRelease(hold))) {
        removeRelease(hold);
        hold.tryEndReleaseLookup(/* isAnswered= */ true);
      }
    }
    return locked.stream()
        .filter(hold -> hold.awaitsReleaseLookup() && hold.asPayment().provider().equals(provider))
        .map(PaymentAuthorization::snapshot)
        .toList();
  }

  /**
   * Stores the id of the release, or null for none, and takes it back if it was booked as a refund.
   */
  public void confirm(AuthorizationSnapshot snapshot, String releaseRef) {
    PaymentAuthorization hold = lock(snapshot);
    hold.confirmRelease(releaseRef, StoredInstant.now());
    removeRelease(hold);
  }

  private void removeRelease(PaymentAuthorization hold) {
    authorizations
        .findPayment(hold)
        .ifPresent(
            payment -> bookkeeper.removeReleaseRefundAndBook(locks.lock(payment.id()), hold));
    authorizations.deleteReleaseRefund(hold);
  }

  /** Returns false if the provider must be asked again. */
  public boolean tryEndLookup(AuthorizationSnapshot snapshot, boolean isAnswered) {
    return lock(snapshot).tryEndReleaseLookup(isAnswered);
  }

  private PaymentAuthorization lock(AuthorizationSnapshot snapshot) {
    return lockHolds(snapshot.orderId().isEmpty() ? snapshot.id() : snapshot.orderId()).stream()
        .filter(hold -> hold.id().equals(snapshot.id()))
        .findFirst()
        .orElseThrow();
  }

  private List<PaymentAuthorization> lockHolds(String targetId) {
    return orders.lock(targetId).isPresent()
        ? holds.ofOrder(targetId)
        : holds.lockUntracked(targetId).stream().toList();
  }
}
