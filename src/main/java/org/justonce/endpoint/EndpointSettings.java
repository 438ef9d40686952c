package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The settings of events by HTTP. A wrong one stops the start. */
@ApplicationScoped
class EndpointSettings {

  private static final String PREFIX = "justonce.endpoints.";

  @Inject
  @ConfigProperty(name = PREFIX + "allowed-networks")
  private Optional<String> allowed;

  @Inject
  @ConfigProperty(name = PREFIX + "timeout", defaultValue = "PT10S")
  private Duration timeout;

  @Inject
  @ConfigProperty(name = PREFIX + "longest-pause", defaultValue = "PT30M")
  private Duration longestPause;

  @Inject
  @ConfigProperty(name = PREFIX + "give-up-after", defaultValue = "P3D")
  private Duration giveUpAfter;

  @Inject
  @ConfigProperty(name = PREFIX + "max-concurrent", defaultValue = "16")
  private int maxConcurrent;

  @Inject
  @ConfigProperty(name = "justonce.dev-data", defaultValue = "false")
  private boolean isDevelopment;

  DeliveryRules rules() {
    require("timeout", timeout, "PT0.1S", "PT1M");
    require("longest-pause", longestPause, "PT0.1S", "P1D");
    require("give-up-after", giveUpAfter, "PT1M", "P30D");
    if (maxConcurrent < 2 || maxConcurrent > 256) {
      throw new IllegalArgumentException(PREFIX + "max-concurrent must be from 2 to 256");
    }
    return new DeliveryRules(timeout, longestPause, giveUpAfter, maxConcurrent);
  }

  private static void require(String name, Duration value, String least, String most) {
    if (value.compareTo(Duration.parse(least)) < 0 || value.compareTo(Duration.parse(most)) > 0) {
      throw new IllegalArgumentException(PREFIX + name + " must be from " + least + " to " + most);
    }
  }

  Targets targets() {
    List<Network> networks = new ArrayList<>(isDevelopment ? Targets.LOOPBACK : List.of());
    try {
      allowed.ifPresent(text -> networks.addAll(Targets.networks(text.strip().split(" *, *", -1))));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(PREFIX + "allowed-networks: " + e.getMessage(), e);
    }
    return new Targets(networks);
  }
}
