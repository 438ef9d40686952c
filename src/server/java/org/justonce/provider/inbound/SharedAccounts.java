package org.justonce.provider.inbound;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.accounting.journal.Journal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.UnappliedPayments;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalStore;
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
@NodeSingleton
public record SharedAccounts(
    PaymentProviders providers,
    ProviderAccountStore accounts,
    AuthorizationStore authorizations,
    PaymentReversalStore reversals,
    UnappliedPayments unappliedPayments,
    Database database) {

  @Inject
  public SharedAccounts {}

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
    // A refund or dispute is booked whichever provider reports it.
    Optional<String> opener =
        event instanceof PaymentEvent.GivenBack
            ? Optional.empty()
            : openingProvider(body, candidates);
    if (!opener.orElse(provider).equals(provider)) {
      return Optional.empty();
    }
    return Optional.of(
        switch (event) {
          case PaymentEvent.GivenBack(PaymentReversalFact fact) ->
              new PaymentEvent.GivenBack(assignToOwner(fact, candidates));
          case PaymentEvent.Settled(PaymentFact fact) -> {
            if (opener.isEmpty()) {
              lockOwnership(candidates);
            }
            yield new PaymentEvent.Settled(assignToOwner(fact, provider, candidates));
          }
          case PaymentEvent.OfHold hold -> {
            if (opener.isPresent()) {
              lockOwnership(candidates);
              moveReversals(hold.fact().payment().providerRef(), provider, candidates);
            }
            yield hold;
          }
          case PaymentEvent.Processing _,
              PaymentEvent.Incomplete _,
              PaymentEvent.Ended _,
              PaymentEvent.Unknown _ ->
              event;
        });
  }

  private Optional<String> openingProvider(String body, List<String> candidates) {
    return PaymentEventReader.installation(body)
        .flatMap(
            installationId ->
                candidates.stream()
                    .filter(name -> accounts.installationId(name).equals(installationId))
                    .findFirst());
  }

  private PaymentFact assignToOwner(PaymentFact fact, String provider, List<String> candidates) {
    String owner =
        bookedProvider(fact.providerRef(), candidates)
            .filter(
                other ->
                    other.equals(provider)
                        || !unappliedPayments.tryDismissForOtherProvider(fact.at(other), provider))
            .orElse(provider);
    moveReversals(fact.providerRef(), owner, candidates);
    return fact.at(owner);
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
                    candidates.stream()
                        .filter(name -> reversals.hasAny(name, paymentRef))
                        .findFirst())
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

  /** Gives the owner the refunds and disputes that other providers reported before the payment. */
  private void moveReversals(String paymentRef, String owner, List<String> candidates) {
    for (String other : candidates) {
      if (!other.equals(owner) && reversals.hasAny(other, paymentRef)) {
        reversals
            .moveToProvider(paymentRef, other, owner)
            .forEach(id -> new Journal(database).recordUnlinkedReversal(id, Arrival.byNobody()));
      }
    }
  }
}
