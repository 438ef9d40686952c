package org.justonce.security;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.justonce.outbound.OutboundHttp;
import org.justonce.platform.Log;

/**
 * Gives access to the configured OpenID Connect provider. Discovery happens on first use, so that a
 * node can start while the provider is down.
 */
@ApplicationScoped
public class SingleSignOn {
  private static final Log LOG = Log.of(SingleSignOn.class);
  private static final Duration DISCOVERY_BACKOFF = Duration.ofSeconds(5);

  @Inject private Config config;
  @Inject private OutboundHttp http;

  private Optional<OidcSettings> settings;
  private boolean acceptsApiKeys;
  private volatile OidcProvider provider;
  private Instant nextAttempt = Instant.MIN;

  @PostConstruct
  void readSettings() {
    settings = OidcSettings.read(name -> config.getOptionalValue(name, String.class));
    acceptsApiKeys = config.getOptionalValue("justonce.login.keys", Boolean.class).orElse(true);
    requireLogin(acceptsApiKeys, settings);
  }

  static void requireLogin(boolean acceptsApiKeys, Optional<OidcSettings> settings) {
    if (!acceptsApiKeys && settings.isEmpty()) {
      throw new IllegalArgumentException(
          "justonce.login.keys=false needs justonce.oidc.issuer, or nobody could log in");
    }
  }

  /** Creates this bean at startup, so that an invalid setting stops the application. */
  void start(@Observes @Initialized(ApplicationScoped.class) Object application) {
    settings.ifPresent(oidc -> LOG.info("Single sign-on through " + oidc.issuer()));
  }

  public boolean isConfigured() {
    return settings.isPresent();
  }

  /** The tenants that sign-on groups are mapped to. */
  public List<String> tenants() {
    return settings.stream()
        .flatMap(oidc -> oidc.groups().grants().stream())
        .map(GroupRoles.Grant::tenant)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Whether users may log in to the console with an API key. */
  public boolean acceptsApiKeys() {
    return acceptsApiKeys;
  }

  OidcProvider provider() throws SignOnException, IOException {
    return provider != null
        ? provider
        : discover(
            settings.orElseThrow(
                () -> new SignOnException("Single sign-on is not configured. Use an API key.")));
  }

  private synchronized OidcProvider discover(OidcSettings oidc) throws IOException {
    if (provider == null) {
      if (Instant.now().isBefore(nextAttempt)) {
        throw new IOException("its discovery has just failed");
      }
      try {
        provider = new OidcProvider(oidc, http);
      } catch (IOException e) {
        nextAttempt = Instant.now().plus(DISCOVERY_BACKOFF);
        LOG.warn("Cannot discover the OpenID Connect provider " + oidc.issuer() + ": " + e);
        throw e;
      }
    }
    return provider;
  }
}
