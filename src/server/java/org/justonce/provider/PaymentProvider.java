package org.justonce.provider;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.platform.Log;
import org.justonce.provider.ProviderOutcome.Cause;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.refund.RefundRequest;
import org.justonce.sql.StoredInstant;

/**
 * A payment provider, whatever its protocol. Each call to it ends here as done, not done or
 * unknown.
 *
 * <p>Transaction: the caller holds no lock and no connection.
 */
public final class PaymentProvider {

  private static final Log LOG = Log.of(PaymentProvider.class);

  /** The reason of a lookup that the API key may not make. */
  public static final String DENIED = "denied";

  private static final String REFUNDS = "read refunds";
  private static final String EVENTS = "read events";

  private final ProviderSettings settings;
  private final ProviderProtocol protocol;
  private final Optional<ProviderLookups> lookups;
  private final Set<String> denied = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Instant> lastWebhook = new AtomicReference<>();

  public PaymentProvider(ProviderSettings settings, ProviderProtocol protocol) {
    this.settings = settings;
    this.protocol = protocol;
    this.lookups = protocol.lookups(settings);
  }

  private interface Call<T> {
    T send() throws IOException, TimeoutException, InterruptedException;
  }

  private interface Lookup<T> {
    T at(ProviderLookups provider) throws IOException, TimeoutException, InterruptedException;
  }

  public String name() {
    return settings.name();
  }

  /** Of its protocol. */
  public String type() {
    return settings.type();
  }

  /** {@code live} or {@code test}; empty when nothing tells. */
  public Optional<String> mode() {
    return protocol.mode(settings);
  }

  /** Whether payments and refunds can be looked up there. */
  public boolean canBeAsked() {
    return lookups.isPresent();
  }

  /** Whether it lists its events, and the API key is not known to lack the right to read them. */
  public boolean showsEvents() {
    return listsEvents() && !denied.contains(EVENTS);
  }

  /** Whether it can be asked, and the API key is not known to lack the right to read refunds. */
  public boolean listsRefunds() {
    return canBeAsked() && !denied.contains(REFUNDS);
  }

  public boolean listsEvents() {
    return lookups.filter(ProviderLookups::listsEvents).isPresent();
  }

  /** As {@link ProviderProtocol#reportsReleasesAsRefunds}. */
  public boolean reportsReleasesAsRefunds() {
    return protocol.reportsReleasesAsRefunds();
  }

  /** As {@link ProviderProtocol#marksPayments}. */
  public boolean marksPayments() {
    return protocol.marksPayments();
  }

  public Duration pollInterval() {
    return settings.pollInterval();
  }

  public boolean opensPayments() {
    return protocol.opensPayments(settings);
  }

  /** Whether a payment must have an address to which the customer returns. */
  public boolean needsReturnUrl() {
    return protocol.needsReturnUrl();
  }

  /** See {@link ProviderProtocol#encodeReturnUrl}. */
  public Optional<String> encodeReturnUrl(String url) {
    return protocol.encodeReturnUrl(url);
  }

  Optional<String> faultOfReference(String providerRef) {
    return protocol.referenceError(providerRef);
  }

  /** The key of an attempt, which the provider is to know again. */
  public String key(String orderId, int attempt) {
    return settings.keys().ofPaymentAttempt(orderId, settings.name(), attempt);
  }

  /** Whether it may have forgotten a key of that time when a request arrives. */
  public boolean mayHaveForgotten(Instant firstSent) {
    Duration safe = settings.keyLifetime().multipliedBy(99).dividedBy(100);
    return firstSent.plus(safe).isBefore(StoredInstant.now());
  }

  /**
   * The recoveries that may have lost a request whose key the provider has forgotten by now.
   *
   * @param knownSince when the database first knew of the request, or of its hold or payment. It
   *     may be a repetition of a lost one if that was within one key lifetime after the recovery
   */
  public List<Recovery> lossesBeyondKeyLifetime(Instant knownSince, Recoveries recoveries) {
    return recoveries.noticedAfter(knownSince.minus(settings.keyLifetime())).stream()
        .filter(recovery -> mayHaveForgotten(recovery.completeUntil()))
        .toList();
  }

  /** Reads a webhook. */
  WebhookResult read(Function<String, List<String>> headers, byte[] body) {
    WebhookResult read = protocol.readWebhook(name(), headers, body);
    if (!(read instanceof WebhookResult.Rejected)) {
      lastWebhook.set(StoredInstant.now());
    }
    return read;
  }

  /** When its last webhook reached this node, if one has since the call before. */
  public Optional<Instant> takeLastWebhook() {
    return Optional.ofNullable(lastWebhook.getAndSet(null));
  }

  /** What its API key may not do, as far as this node has seen; null for nothing. */
  public String denied() {
    return denied.isEmpty() ? null : String.join(", ", new TreeSet<>(denied));
  }

  /** Opens the payment of an attempt, or learns which one its key has opened. */
  public ProviderOutcome<ProviderPayment> open(CheckoutRequest request) {
    return logged(outcome(() -> protocol.open(settings, request)));
  }

  /** Has a refund made, or learns which one its key has made. */
  public ProviderOutcome<ProviderRefund> refund(RefundRequest refund) {
    return logged(outcome(() -> protocol.refund(settings, refund)));
  }

  /** Whether it can hold money until it is captured. */
  public boolean holds() {
    return protocol.authorizations(settings).isPresent();
  }

  /** As {@link ProviderAuthorizations#capture}, if it {@link #holds}. */
  public ProviderOutcome<Optional<WebhookResult.Verified>> capture(AuthorizationSnapshot hold) {
    return logged(outcome(() -> protocol.authorizations(settings).orElseThrow().capture(hold)));
  }

  /** As {@link ProviderAuthorizations#release}, if it {@link #holds}. */
  public ProviderOutcome<Boolean> release(AuthorizationSnapshot hold) {
    return logged(
        outcome(
            () -> {
              protocol.authorizations(settings).orElseThrow().release(hold);
              return true;
            }));
  }

  public ProviderOutcome<ProviderLookups.PaymentLookup> authorization(AuthorizationSnapshot hold) {
    return lookUp("read authorizations", provider -> provider.lookUpHold(hold));
  }

  public ProviderOutcome<ProviderLookups.PaymentLookup> page(String orderId, String paymentId) {
    return lookUp("read payment pages", provider -> provider.lookUpCheckout(orderId, paymentId));
  }

  public ProviderOutcome<Boolean> cancel(String paymentId) {
    return lookUp("end payment pages", provider -> provider.cancel(paymentId));
  }

  public ProviderOutcome<List<WebhookResult.Verified>> refunds(String providerRef) {
    return lookUp(REFUNDS, provider -> provider.refunds(providerRef));
  }

  public ProviderOutcome<Optional<ProviderLookups.ReleaseLookup>> lookUpRelease(
      AuthorizationSnapshot hold) {
    return lookUp(REFUNDS, provider -> provider.lookUpRelease(hold));
  }

  public ProviderOutcome<Optional<Instant>> timeOfMovement(String lookupRef) {
    return lookUp("read balance transactions", provider -> provider.timeOfMovement(lookupRef));
  }

  public ProviderOutcome<ProviderLookups.Events> events(String cursor, Instant until) {
    return lookUp(EVENTS, provider -> provider.events(cursor, until));
  }

  /** Not done when the provider has no such call, or the API key lacks the right. */
  private <T> ProviderOutcome<T> lookUp(String right, Lookup<T> lookup) {
    if (lookups.isEmpty()) {
      return new ProviderOutcome.NotDone<>("unsupported", "The provider cannot be asked.");
    }
    return outcome(
        () -> {
          try {
            T found = lookup.at(lookups.get());
            denied.remove(right);
            return found;
          } catch (ProviderStatusException e) {
            if (e.isForbidden()) {
              throw deny(right);
            }
            throw e;
          }
        });
  }

  private RejectedByProviderException deny(String right) {
    String fault = "The API key of payment provider " + name() + " may not " + right + ".";
    boolean isFirst = denied.isEmpty();
    if (denied.add(right) && isFirst) {
      LOG.warn(fault + " Until it may, lost webhooks can stay unnoticed, or value dates be late.");
    }
    return new RejectedByProviderException(DENIED, fault);
  }

  private <T> ProviderOutcome<T> outcome(Call<T> call) {
    try {
      return new ProviderOutcome.Done<>(call.send());
    } catch (RejectedByProviderException e) {
      return new ProviderOutcome.NotDone<>(e.reason(), e.problem().detail());
    } catch (ProviderStatusException e) {
      return new ProviderOutcome.Unknown<>(e.outcomeCause(), "failed: " + e.getMessage());
    } catch (ProviderHttp.StoppedException e) {
      return new ProviderOutcome.Unknown<>(
          Cause.STOPPED, "was not called: " + OutboundSwitch.REASON + ".");
    } catch (TimeoutException e) {
      return new ProviderOutcome.Unknown<>(
          Cause.TIMEOUT, "did not answer within " + settings.timeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new ProviderOutcome.Unknown<>(Cause.FAILURE, "failed: " + e);
    } catch (IOException | RuntimeException e) {
      // a response that a parser cannot take proves nothing either
      return new ProviderOutcome.Unknown<>(Cause.FAILURE, "failed: " + e);
    }
  }

  private <T> ProviderOutcome<T> logged(ProviderOutcome<T> outcome) {
    switch (outcome) {
      case ProviderOutcome.Done<T> _ -> {}
      case ProviderOutcome.NotDone<T>(String reason, String detail) ->
          LOG.warn("Payment provider " + name() + " refused, " + reason + ": " + detail);
      case ProviderOutcome.Unknown<T> unknown ->
          LOG.warn("Payment provider " + name() + " " + unknown.detail());
    }
    return outcome;
  }
}
