package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.journal.Journal;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccountStore;

/**
 * Decides who owns an event when other applications, or several configured providers, share one
 * account, as at Stripe. Each of them receives all events, with the same payment references. A
 * payment belongs to the provider that opened it, or otherwise to the first that reported it.
 *
 * <p>Transaction: the caller's.
 */
@ApplicationScoped
public class SharedAccounts {

  private PaymentProviders providers;
  private ProviderAccountStore accounts;
  private AuthorizationStore authorizations;
  private Database database;

  /** For the container. */
  SharedAccounts() {}

  @Inject
  public SharedAccounts(
      PaymentProviders providers,
      ProviderAccountStore accounts,
      AuthorizationStore authorizations,
      Database database) {
    this.authorizations = authorizations;
    this.providers = providers;
    this.accounts = accounts;
    this.database = database;
  }

  /** Whether the provider tags payments with this deployment's id, and this event lacks it. */
  boolean lacksOurInstallationId(String provider, String body) {
    return providersThatTagPayments().contains(provider)
        && !PaymentEventReader.installation(body)
            .equals(Optional.of(accounts.installationId(provider)));
  }

  boolean hasOurInstallationId(String provider, String body) {
    return providersThatTagPayments().contains(provider) && !lacksOurInstallationId(provider, body);
  }

  /**
   * Returns the event to book, assigned to the provider that owns its payment.
   *
   * @return empty if another provider opened the payment; that provider gets its own webhook
   */
  Optional<PaymentEvent> assignToOwner(String provider, PaymentEvent event, String body) {
    List<String> candidates = providersThatTagPayments();
    if (candidates.size() < 2 || !candidates.contains(provider)) {
      return Optional.of(event);
    }
    if (event instanceof PaymentEvent.GivenBack reversal) {
      return Optional.of(new PaymentEvent.GivenBack(assignToOwner(reversal.fact(), candidates)));
    }
    Optional<String> openingProvider =
        PaymentEventReader.installation(body)
            .flatMap(
                installationId ->
                    candidates.stream()
                        .filter(name -> accounts.installationId(name).equals(installationId))
                        .findFirst());
    if (!openingProvider.orElse(provider).equals(provider)) {
      return Optional.empty();
    }
    if (event instanceof PaymentEvent.OfHold hold && openingProvider.isPresent()) {
      lockOwnership(candidates);
      moveReversals(hold.fact().payment().providerRef(), provider, candidates);
    }
    if (event instanceof PaymentEvent.Settled settled) {
      String paymentRef = settled.fact().providerRef();
      if (openingProvider.isEmpty()) {
        lockOwnership(candidates);
      }
      String owner =
          bookedProvider(paymentRef, candidates)
              .filter(other -> !tryTakeOver(paymentRef, other, provider))
              .orElse(provider);
      moveReversals(paymentRef, owner, candidates);
      return Optional.of(new PaymentEvent.Settled(settled.fact().at(owner)));
    }
    return Optional.of(event);
  }

  private PaymentReversalFact assignToOwner(PaymentReversalFact fact, List<String> candidates) {
    String paymentRef = fact.payment().providerRef();
    if (bookedProvider(paymentRef, candidates).isEmpty()) {
      lockOwnership(candidates);
    }
    String owner =
        bookedProvider(paymentRef, candidates)
            .or(
                () ->
                    candidates.stream()
                        .filter(
                            name -> authorizations.findOrderId(fact.payment().at(name)).isPresent())
                        .findFirst())
            .or(
                () ->
                    candidates.stream().filter(name -> hasReversals(name, paymentRef)).findFirst())
            .orElse(fact.payment().provider());
    moveReversals(paymentRef, owner, candidates);
    // The order's event id includes the provider, so name no order until the owner is certain.
    return (bookedProvider(paymentRef, candidates).isEmpty() ? fact.withoutOrder() : fact)
        .withPayment(owner, paymentRef);
  }

  private List<String> providersThatTagPayments() {
    return providers.all().stream()
        .filter(PaymentProvider::marksPayments)
        .map(PaymentProvider::name)
        .toList();
  }

  /** Serializes providers that report the same unknown reference concurrently. */
  private void lockOwnership(List<String> candidates) {
    accounts.lock(candidates.get(0));
  }

  private Optional<String> bookedProvider(String paymentRef, List<String> candidates) {
    return database
        .read(
            "SELECT provider FROM payment WHERE provider_ref = ? AND (status <> 'DISMISSED' OR settled_as IS NOT NULL OR split_id IS NOT NULL) ORDER BY recorded_at",
            row -> row.getString(1),
            paymentRef)
        .stream()
        .filter(candidates::contains)
        .findFirst();
  }

  /**
   * Dismisses a payment that is unapplied because its provider is not allowed for the order's
   * tenant, if another provider now reports it for the first time. Returns true if dismissed.
   */
  private boolean tryTakeOver(String paymentRef, String currentOwner, String provider) {
    boolean isDismissed =
        database.execute(
                """
            UPDATE payment SET status = 'DISMISSED', resolved_at = %s, resolved_by = ?, resolution_note = ?
            WHERE provider = ? AND provider_ref = ? AND status = 'UNAPPLIED' AND reason = 'provider-not-allowed'
            AND NOT EXISTS (SELECT 1 FROM payment own WHERE own.provider = ? AND own.provider_ref = ?)
            AND NOT EXISTS (SELECT 1 FROM refund r WHERE r.provider = ? AND r.provider_ref = ?)"""
                    .formatted(database.now()),
                Decision.PROVIDER_PREFIX + currentOwner,
                "It is booked at " + provider + ", which shares the account.",
                currentOwner,
                paymentRef,
                provider,
                paymentRef,
                currentOwner,
                paymentRef)
            == 1;
    if (isDismissed) {
      idsIn("payment", currentOwner, paymentRef)
          .forEach(id -> new Journal(database).recordReceipt(id, Arrival.byNobody()));
    }
    return isDismissed;
  }

  private List<String> idsIn(String table, String provider, String paymentRef) {
    return database.readWithoutWaiting(
        "SELECT id FROM " + table + " WHERE provider = ? AND provider_ref = ?",
        row -> row.getString(1),
        provider,
        paymentRef);
  }

  private boolean hasReversals(String provider, String paymentRef) {
    String sql =
        """
        SELECT 1 FROM money_back WHERE provider = ? AND provider_ref = ?
        UNION ALL SELECT 1 FROM pending_refund WHERE provider = ? AND provider_ref = ?""";
    return !database
        .readWithoutWaiting(sql, row -> true, provider, paymentRef, provider, paymentRef)
        .isEmpty();
  }

  /** Gives the owner the refunds and disputes that other providers reported before the payment. */
  private void moveReversals(String paymentRef, String owner, List<String> candidates) {
    for (String other : candidates) {
      if (!other.equals(owner) && hasReversals(other, paymentRef)) {
        List<String> reversalIds = idsIn("money_back", other, paymentRef);
        for (String table : List.of("money_back", "pending_refund")) {
          database.execute(
              """
              UPDATE %1$s SET provider = ?%2$s WHERE provider = ? AND provider_ref = ?
              AND back_ref NOT IN (SELECT back_ref FROM %1$s WHERE provider = ? AND provider_ref = ?)"""
                  .formatted(
                      table,
                      table.equals("money_back") ? ", payment_id = NULL, linked_as = NULL" : ""),
              owner,
              other,
              paymentRef,
              owner,
              paymentRef);
        }
        reversalIds.forEach(
            id -> new Journal(database).recordUnlinkedReversal(id, Arrival.byNobody()));
      }
    }
  }
}
