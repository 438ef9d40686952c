package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.order.PaymentReversalLedger;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccounts;

/**
 * Tells whose an event is, where other applications and several of our providers may share one
 * account, as at Stripe. Each of them hears of all payments, and a payment's reference is the same
 * for all. It belongs to the provider that has opened it, else to the first that has reported it.
 *
 * <p>Transaction: the caller's.
 */
@ApplicationScoped
public class SharedAccounts {

  private PaymentProviders providers;
  private ProviderAccounts accounts;
  private AuthorizationStore holds;
  private Database database;

  /** For the container. */
  SharedAccounts() {}

  @Inject
  public SharedAccounts(
      PaymentProviders providers,
      ProviderAccounts accounts,
      AuthorizationStore holds,
      Database database) {
    this.holds = holds;
    this.providers = providers;
    this.accounts = accounts;
    this.database = database;
  }

  /** Whether the provider marks our payments, and that of this webhook lacks our mark. */
  boolean lacksOurMark(String provider, String body) {
    return marking().contains(provider)
        && !PaymentEventReader.installation(body)
            .equals(Optional.of(accounts.installation(provider)));
  }

  boolean hasOurMark(String provider, String body) {
    return marking().contains(provider) && !lacksOurMark(provider, body);
  }

  /**
   * The webhook's event as it is to be booked. Money goes to the provider that has its payment.
   *
   * @return empty for another provider's payment or page, of which that one hears itself
   */
  Optional<PaymentEvent> assign(String provider, PaymentEvent event, String body) {
    List<String> all = marking();
    if (all.size() < 2 || !all.contains(provider)) {
      return Optional.of(event);
    }
    if (event instanceof PaymentEvent.GivenBack back) {
      return Optional.of(new PaymentEvent.GivenBack(assign(back.fact(), all)));
    }
    Optional<String> opener =
        PaymentEventReader.installation(body)
            .flatMap(
                mark ->
                    all.stream()
                        .filter(one -> accounts.installation(one).equals(mark))
                        .findFirst());
    if (!opener.orElse(provider).equals(provider)) {
      return Optional.empty();
    }
    if (event instanceof PaymentEvent.OfHold hold && opener.isPresent()) {
      takeTurns(all);
      gather(hold.fact().money().providerRef(), provider, all);
    }
    if (event instanceof PaymentEvent.Settled settled) {
      String ref = settled.fact().providerRef();
      if (opener.isEmpty()) {
        takeTurns(all);
      }
      String owner =
          holder(ref, all).filter(other -> !takeOver(ref, other, provider)).orElse(provider);
      gather(ref, owner, all);
      return Optional.of(new PaymentEvent.Settled(settled.fact().at(owner)));
    }
    return Optional.of(event);
  }

  private PaymentReversalFact assign(PaymentReversalFact fact, List<String> all) {
    String ref = fact.payment().providerRef();
    if (holder(ref, all).isEmpty()) {
      takeTurns(all);
    }
    String owner =
        holder(ref, all)
            .or(
                () ->
                    all.stream()
                        .filter(one -> holds.orderOf(fact.payment().at(one)).isPresent())
                        .findFirst())
            .or(() -> all.stream().filter(one -> hasRefunds(one, ref)).findFirst())
            .orElse(fact.payment().provider());
    gather(ref, owner, all);
    // its event's id has the provider, so its order hears of it only when the payment tells that
    return (holder(ref, all).isEmpty() ? fact.withoutOrder() : fact).at(owner, ref);
  }

  private List<String> marking() {
    return providers.all().stream()
        .filter(PaymentProvider::marksPayments)
        .map(PaymentProvider::name)
        .toList();
  }

  /** Of providers that report an unknown reference at once, the second sees what the first did. */
  private void takeTurns(List<String> all) {
    accounts.lock(all.get(0));
  }

  private Optional<String> holder(String ref, List<String> all) {
    return database
        .read(
            new SqlQuery<>(
                "SELECT provider FROM payment WHERE provider_ref = ? AND (status <> 'DISMISSED' OR settled_as IS NOT NULL OR split_id IS NOT NULL) ORDER BY recorded_at",
                row -> row.getString(1)),
            ref)
        .stream()
        .filter(all::contains)
        .findFirst();
  }

  /**
   * A payment that waits because its provider is not for the order's tenant is dismissed when
   * another provider reports it for the first time.
   */
  private boolean takeOver(String ref, String holder, String provider) {
    return database.execute(
            """
            UPDATE payment SET status = 'DISMISSED', resolved_at = %s, resolved_by = ?, resolution_note = ?
            WHERE provider = ? AND provider_ref = ? AND status = 'UNAPPLIED' AND reason = 'provider-not-allowed'
            AND NOT EXISTS (SELECT 1 FROM payment own WHERE own.provider = ? AND own.provider_ref = ?)
            AND NOT EXISTS (SELECT 1 FROM refund r WHERE r.provider = ? AND r.provider_ref = ?)"""
                .formatted(database.now()),
            PaymentReversalLedger.BY_PROVIDER + holder,
            "It is booked at " + provider + ", which shares the account.",
            holder,
            ref,
            provider,
            ref,
            holder,
            ref)
        == 1;
  }

  private boolean hasRefunds(String provider, String ref) {
    String rows =
        """
        SELECT 1 FROM money_back WHERE provider = ? AND provider_ref = ?
        UNION ALL SELECT 1 FROM pending_refund WHERE provider = ? AND provider_ref = ?""";
    return !database
        .read(
            new SqlQuery<>(rows + database.withoutWaiting(), row -> true),
            provider,
            ref,
            provider,
            ref)
        .isEmpty();
  }

  /** Gives the owner the refunds and disputes that others have reported before the payment. */
  private void gather(String ref, String owner, List<String> all) {
    for (String other : all) {
      if (!other.equals(owner) && hasRefunds(other, ref)) {
        for (String table : List.of("money_back", "pending_refund")) {
          database.execute(
              """
              UPDATE %1$s SET provider = ? WHERE provider = ? AND provider_ref = ?
              AND back_ref NOT IN (SELECT back_ref FROM %1$s WHERE provider = ? AND provider_ref = ?)"""
                  .formatted(table),
              owner,
              other,
              ref,
              owner,
              ref);
        }
      }
    }
  }
}
