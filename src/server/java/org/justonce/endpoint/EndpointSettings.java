package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.node.Configured;
import org.justonce.setting.Setting;

/** The settings of outbound webhooks. An invalid setting makes application startup fail. */
@ApplicationScoped
class EndpointSettings {

  private static final String PREFIX = "justonce.endpoints.";

  @Inject
  @ConfigProperty(name = PREFIX + "allowed-networks")
  private Optional<String> allowedNetworks;

  @Inject
  @Configured(Setting.ENDPOINTS_TIMEOUT)
  private Duration timeout;

  @Inject
  @Configured(Setting.ENDPOINTS_LONGEST_PAUSE)
  private Duration maxBackoff;

  @Inject
  @Configured(Setting.ENDPOINTS_GIVE_UP_AFTER)
  private Duration giveUpAfter;

  @Inject
  @Configured(Setting.ENDPOINTS_MAX_CONCURRENT)
  private int maxConcurrent;

  @Inject
  @ConfigProperty(name = "justonce.dev-data", defaultValue = "false")
  private boolean isDevelopment;

  DeliveryRules rules() {
    return new DeliveryRules(timeout, maxBackoff, giveUpAfter, maxConcurrent);
  }

  /** Returns the policy that decides to which IP addresses webhooks may be sent. */
  TargetPolicy targetPolicy() {
    List<Network> networks = new ArrayList<>(isDevelopment ? TargetPolicy.LOOPBACK : List.of());
    try {
      allowedNetworks.ifPresent(
          text -> networks.addAll(TargetPolicy.networks(text.strip().split(" *, *", -1))));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(PREFIX + "allowed-networks: " + e.getMessage(), e);
    }
    return new TargetPolicy(networks);
  }
}
