package org.justonce.provider;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.justonce.platform.FieldError;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.setting.Setting;

/**
 * The payment providers that are configured, read once; a wrong setting keeps the application from
 * starting.
 */
@Singleton
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class PaymentProviders {

  private static final Log LOG = Log.of(PaymentProviders.class);

  @Inject private Config config;
  @Inject @Any private Instance<ProviderProtocol> beans;

  private final Map<String, ProviderProtocol> protocols = new TreeMap<>();
  private final Map<String, PaymentProvider> providers = new TreeMap<>();

  @PostConstruct
  void open() {
    configure(
        beans, config.getPropertyNames(), name -> config.getOptionalValue(name, String.class));
  }

  public void configure(
      Iterable<ProviderProtocol> spoken,
      Iterable<String> names,
      Function<String, Optional<String>> settings) {
    providers.clear();
    spoken.forEach(protocol -> protocols.put(protocol.type(), protocol));
    Map<String, List<ProviderSettings>> byType = new TreeMap<>();
    protocols.keySet().forEach(type -> byType.put(type, new ArrayList<>()));
    for (String name : ProviderSettings.names(names, protocols.keySet())) {
      ProviderSettings provider = ProviderSettings.read(name, settings, protocols.keySet());
      byType.get(provider.type()).add(provider);
      if (protocols.containsKey(name) && !provider.type().equals(name)) {
        LOG.warn(
            "The payment provider %1$s is spoken to in the %2$s protocol. If it is %1$s itself, set %3$s=%1$s"
                .formatted(name, provider.type(), provider.setting("type")));
      }
    }
    Duration tolerance = Duration.parse(Setting.WEBHOOK_TOLERANCE.read(settings));
    byType.forEach((type, own) -> protocols.get(type).configure(own, tolerance));
    byType.values().stream().flatMap(List::stream).forEach(this::add);
  }

  private void add(ProviderSettings settings) {
    PaymentProvider provider = new PaymentProvider(settings, protocols.get(settings.type()));
    providers.put(provider.name(), provider);
    if (provider.mode().equals(Optional.of("test"))) {
      LOG.warn(
          "The payment provider "
              + provider.name()
              + " is in test mode: its payments bring no money");
    }
  }

  /**
   * Reads a callback as its provider sends them. One of a provider that is not configured takes as
   * long as one that is wrongly signed.
   */
  public WebhookResult callback(
      String provider, Function<String, List<String>> headers, byte[] body) {
    PaymentProvider known = providers.get(provider);
    return known == null
        ? protocols.get(ProviderSettings.DEFAULT_TYPE).readWebhook(provider, headers, body)
        : known.read(headers, body);
  }

  /** The provider of this name that opens payments; empty when none is configured. */
  public Optional<PaymentProvider> find(String name) {
    return Optional.ofNullable(providers.get(name)).filter(PaymentProvider::opensPayments);
  }

  /** All that are configured, by name. */
  public List<PaymentProvider> all() {
    return List.copyOf(providers.values());
  }

  /**
   * Checks a reference that an operator has entered.
   *
   * @throws ProblemException 422 when the provider will report that money under another one, so
   *     that it would count twice
   */
  public void checkReference(String provider, String providerRef) {
    Optional<String> fault =
        Optional.ofNullable(providers.get(provider))
            .flatMap(known -> known.faultOfReference(providerRef));
    if (fault.isPresent()) {
      throw new ProblemException(
          Problem.validation(List.of(new FieldError("providerRef", "form", fault.get()))));
    }
  }
}
