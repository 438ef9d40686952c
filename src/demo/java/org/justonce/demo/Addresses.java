package org.justonce.demo;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;

/**
 * Where the server, the test provider, the example shop and the JMS broker are, and their files.
 */
record Addresses(
    URI server,
    URI provider,
    URI shop,
    Path dataFolder,
    String brokerUrl,
    String brokerUser,
    String brokerPassword) {

  /** Reads environment variables. The defaults match the server of {@code liberty:run}. */
  static Addresses of(Map<String, String> environment) {
    return new Addresses(
        loopback(environment, "JUSTONCE_HTTP_PORT", "9080"),
        loopback(environment, "DEMO_PROVIDER_PORT", "9090"),
        loopback(environment, "DEMO_SHOP_PORT", "9091"),
        Path.of(environment.getOrDefault("DEMO_DATA_DIR", ".data")),
        environment.getOrDefault("JUSTONCE_BROKER_URL", "tcp://127.0.0.1:61616"),
        environment.getOrDefault("JUSTONCE_BROKER_USER", "justonce"),
        environment.getOrDefault("JUSTONCE_BROKER_PASSWORD", "development-only"));
  }

  private static URI loopback(
      Map<String, String> environment, String variable, String defaultPort) {
    String port = environment.getOrDefault(variable, defaultPort);
    if (!port.matches("[1-9][0-9]{0,4}") || Integer.parseInt(port) > 65_535) {
      throw new DemoException(variable + " must be a port from 1 to 65535, not '" + port + "'.");
    }
    return URI.create("http://127.0.0.1:" + port);
  }
}
