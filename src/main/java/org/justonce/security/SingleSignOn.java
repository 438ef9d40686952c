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
 * The configured OpenID Connect provider. It is discovered when it is first needed, so a node
 * starts while it is away.
 */
@ApplicationScoped
public class SingleSignOn {
  private static final Log LOG = Log.of(SingleSignOn.class);
  private static final Duration RETRY = Duration.ofSeconds(5);

  @Inject private Config config;
  @Inject private OutboundHttp http;

  private Optional<OidcSettings> settings;
  private boolean takesKeys;
  private volatile OidcProvider provider;
  private Instant nextTry = Instant.MIN;

  @PostConstruct
  void read() {
    settings = OidcSettings.read(name -> config.getOptionalValue(name, String.class));
    takesKeys = config.getOptionalValue("justonce.login.keys", Boolean.class).orElse(true);
    if (!takesKeys && settings.isEmpty()) {
      throw new IllegalArgumentException(
          "justonce.login.keys=false needs justonce.oidc.issuer, or nobody could log in");
    }
  }

  /** A wrong setting keeps the application from starting. */
  void start(@Observes @Initialized(ApplicationScoped.class) Object application) {
    settings.ifPresent(own -> LOG.info("Single sign-on through " + own.issuer()));
  }

  public boolean isConfigured() {
    return settings.isPresent();
  }

  /** Those that groups are bound to. */
  public List<String> tenants() {
    return settings.stream()
        .flatMap(own -> own.groups().grants().stream())
        .map(GroupRoles.Grant::tenant)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Whether the console takes API keys. */
  public boolean takesKeys() {
    return takesKeys;
  }

  OidcProvider provider() throws SignOnException, IOException {
    return provider != null
        ? provider
        : discover(
            settings.orElseThrow(
                () -> new SignOnException("Single sign-on is not configured. Use an API key.")));
  }

  private synchronized OidcProvider discover(OidcSettings own) throws IOException {
    if (provider == null) {
      if (Instant.now().isBefore(nextTry)) {
        throw new IOException("its discovery has just failed");
      }
      try {
        provider = new OidcProvider(own, http);
      } catch (IOException e) {
        nextTry = Instant.now().plus(RETRY);
        LOG.warn("Cannot discover the OpenID Connect provider " + own.issuer() + ": " + e);
        throw e;
      }
    }
    return provider;
  }
}
