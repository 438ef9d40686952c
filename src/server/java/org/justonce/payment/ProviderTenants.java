package org.justonce.payment;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;

/** Restricts a payment provider to the tenants in its setting {@code tenants}, if that is set. */
@NodeSingleton
public class ProviderTenants {
  private static final int CACHE_SIZE = 1000;

  private final LoadingCache<String, Optional<List<String>>> byProvider;

  @Inject
  ProviderTenants(Config config) {
    this(name -> config.getOptionalValue(name, String.class));
  }

  public ProviderTenants(Function<String, Optional<String>> settings) {
    byProvider =
        Caffeine.newBuilder()
            .maximumSize(CACHE_SIZE)
            .executor(Runnable::run)
            .build(
                provider ->
                    settings
                        .apply("justonce.payment.providers." + provider + ".tenants")
                        .map(list -> Stream.of(list.split(",", -1)).map(String::strip).toList()));
  }

  /** The rejection if the tenant may not use the provider; otherwise empty. */
  public Optional<Refusal> rejectionFor(String provider, String tenant) {
    return byProvider
        .get(provider)
        .filter(tenants -> !tenants.contains(tenant))
        .map(
            allowedTenants ->
                new Refusal(
                    PaymentProblem.PROVIDER_NOT_ALLOWED,
                    "The provider " + provider + " is not for the tenant " + tenant + "."));
  }

  /** The provider's tenant, if the setting names exactly one. */
  public Optional<String> soleTenant(String provider) {
    return byProvider.get(provider).filter(tenants -> tenants.size() == 1).map(list -> list.get(0));
  }
}
