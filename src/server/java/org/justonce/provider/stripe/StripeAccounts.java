package org.justonce.provider.stripe;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderSettings.OpenOn;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.RejectedByProviderException;

/**
 * Chooses the Stripe account of each call of one provider. With Stripe Connect there are two, the
 * platform and the connected account, and a payment stays on the account that opened it.
 *
 * <p>Source: Stripe, "Making API calls for connected accounts".
 */
final class StripeAccounts {

  private final ProviderSettings provider;
  private final Map<OpenOn, StripeClient> clients = new EnumMap<>(OpenOn.class);
  private final StripeClient existingPaymentsClient;

  /** The account for new payments, and then the other one if there are two. */
  private final List<OpenOn> searchOrder;

  /**
   * Prepares the clients of a provider that has an API key.
   *
   * @throws IllegalArgumentException if there are two accounts, and the settings choose neither
   */
  StripeAccounts(ProviderHttp http, ProviderSettings provider) {
    this.provider = provider;
    searchOrder = searchOrder(provider);
    searchOrder.forEach(account -> clients.put(account, client(http, List.of(account))));
    existingPaymentsClient = client(http, searchOrder);
  }

  private StripeClient client(ProviderHttp http, List<OpenOn> accounts) {
    Stripe.enableTelemetry = false;
    StripeClient.StripeClientBuilder client =
        StripeClient.builder()
            .setApiKey(provider.apiKey().orElseThrow())
            .setMaxNetworkRetries(0)
            .setHttpClient(new StripeHttp(http, provider, accounts));
    provider.url().ifPresent(url -> client.setApiBase(url.toString()));
    return client.build();
  }

  private static List<OpenOn> searchOrder(ProviderSettings provider) {
    if (provider.account().isEmpty()) {
      return List.of(OpenOn.PLATFORM);
    }
    if (provider.openOn().isEmpty()) {
      throw new IllegalArgumentException(
          "%s must be set, to say who gets the money of new payments: platform, or account for %s. To change nothing, choose the one that has your latest payment in Stripe's dashboard"
              .formatted(provider.setting("open-on"), provider.account().orElseThrow()));
    }
    return switch (provider.openOn().orElseThrow()) {
      case ACCOUNT -> List.of(OpenOn.ACCOUNT, OpenOn.PLATFORM);
      case PLATFORM -> List.of(OpenOn.PLATFORM, OpenOn.ACCOUNT);
    };
  }

  /** The client for an existing session, payment intent or charge. It tries both accounts. */
  StripeClient clientForExistingPayments() {
    return existingPaymentsClient;
  }

  /** The client for the account on which payments are opened, and whose events are polled. */
  StripeClient clientForNewPayments() {
    return clients.get(searchOrder.getFirst());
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
    }
    return OpenOn.ACCOUNT;
  }
}
