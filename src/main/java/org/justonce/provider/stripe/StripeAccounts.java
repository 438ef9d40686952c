package org.justonce.provider.stripe;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.justonce.platform.Log;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderSettings.OpenOn;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.RejectedByProviderException;

/**
 * Chooses the Stripe account of each call of one provider. With Stripe Connect there are two, the
 * platform and the connected account, and a payment stays on the account that opened it.
 *
 * <p>Justonce 1.0.0 opens payments on the platform, and 1.1.0 on the connected account, with the
 * same settings. Neither stores the account. So unless {@code open-on} is set, new payments use the
 * account on which Stripe finds the last payment.
 *
 * <p>Source: Stripe, "Making API calls for connected accounts".
 */
final class StripeAccounts {

  private static final Log LOG = Log.of(StripeAccounts.class);

  private final ProviderSettings provider;
  private final Supplier<Optional<String>> lastSessionId;
  private final Map<OpenOn, StripeClient> clients = new EnumMap<>(OpenOn.class);
  private final StripeClient existingPaymentsClient;

  /** The account for new payments; empty until the settings or the last payment decide it. */
  private volatile Optional<OpenOn> accountForNewPayments;

  /** {@code lastSessionId} reads the id of the Checkout Session that the provider opened last. */
  StripeAccounts(
      ProviderHttp http, ProviderSettings provider, Supplier<Optional<String>> lastSessionId) {
    this.provider = provider;
    this.lastSessionId = lastSessionId;
    accountForNewPayments =
        provider.account().isEmpty() ? Optional.of(OpenOn.PLATFORM) : provider.openOn();
    searchOrder().forEach(account -> clients.put(account, client(http, () -> List.of(account))));
    existingPaymentsClient = client(http, this::searchOrder);
    if (accountForNewPayments.isEmpty()) {
      LOG.warn(
          "The payment provider %s opens payments where its last one was opened: on the platform, as in 1.0.0, or otherwise on %s. To choose, set %s to platform or account"
              .formatted(
                  provider.name(), provider.account().orElseThrow(), provider.setting("open-on")));
    }
  }

  private StripeClient client(ProviderHttp http, Supplier<List<OpenOn>> accounts) {
    Stripe.enableTelemetry = false;
    StripeClient.StripeClientBuilder client =
        StripeClient.builder()
            .setApiKey(provider.apiKey().orElseThrow())
            .setMaxNetworkRetries(0)
            .setHttpClient(new StripeHttp(http, provider, accounts));
    provider.url().ifPresent(url -> client.setApiBase(url.toString()));
    return client.build();
  }

  private List<OpenOn> searchOrder() {
    if (provider.account().isEmpty()) {
      return List.of(OpenOn.PLATFORM);
    }
    return accountForNewPayments.orElse(OpenOn.ACCOUNT) == OpenOn.ACCOUNT
        ? List.of(OpenOn.ACCOUNT, OpenOn.PLATFORM)
        : List.of(OpenOn.PLATFORM, OpenOn.ACCOUNT);
  }

  /** The client for an existing session, payment intent or charge. It tries both accounts. */
  StripeClient clientForExistingPayments() {
    return existingPaymentsClient;
  }

  /**
   * The client for the account on which payments are opened, and whose events are polled.
   *
   * @throws IOException when the lookup of the last payment fails; the next call retries it
   */
  StripeClient clientForNewPayments() throws IOException, TimeoutException, InterruptedException {
    Optional<String> last =
        accountForNewPayments.isEmpty() ? lastSessionId.get() : Optional.empty();
    if (last.isPresent()) {
      OpenOn found = accountOf(StripeLookups.SESSIONS + ProviderHttp.urlEncode(last.get()));
      accountForNewPayments = Optional.of(found);
      LOG.info(
          "After a lookup of its last payment, the payment provider %s works as with %s=%s"
              .formatted(
                  provider.name(),
                  provider.setting("open-on"),
                  found.name().toLowerCase(Locale.ROOT)));
    }
    return clients.get(searchOrder().get(0));
  }

  /** The client for the account that owns the object at this path, and that object's events. */
  StripeClient clientOwning(String path)
      throws IOException, TimeoutException, InterruptedException {
    return clients.get(provider.account().isEmpty() ? OpenOn.PLATFORM : accountOf(path));
  }

  private OpenOn accountOf(String path) throws IOException, TimeoutException, InterruptedException {
    try {
      new StripeReader(clients.get(OpenOn.PLATFORM)).get(path);
      return OpenOn.PLATFORM;
    } catch (RejectedByProviderException e) {
      if (!e.reason().equals(StripeHttp.RESOURCE_MISSING)) {
        throw new IOException("The account of a payment could not be looked up.", e);
      }
    } catch (ProviderStatusException e) {
      // A restricted key may have permissions on connected accounts only.
      if (!e.isForbidden()) {
        throw new ProviderStatusException(e.status(), false);
      }
      // Only the lookup of the last Checkout Session decides where payments are opened.
      if (path.startsWith(StripeLookups.SESSIONS)) {
        LOG.warn(
            "The key of the payment provider %s may not read the platform's payments, so new ones are opened on %s. To choose, set %s"
                .formatted(
                    provider.name(),
                    provider.account().orElseThrow(),
                    provider.setting("open-on")));
      }
    }
    return OpenOn.ACCOUNT;
  }
}
