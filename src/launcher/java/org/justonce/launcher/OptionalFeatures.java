package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Adds tracing and the management port to the server's configuration if settings ask for them. */
final class OptionalFeatures {

  private OptionalFeatures() {}

  /** Writes or removes the features' configuration files, and adds their environment variables. */
  static void configure(Path server, Settings settings, Map<String, String> environment)
      throws IOException {
    if (Stream.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT",
            "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
            "OTEL_TRACES_EXPORTER")
        .anyMatch(name -> !environment.getOrDefault(name, "").isBlank())) {
      // MicroProfile disables the SDK by default, unlike OpenTelemetry.
      environment.putIfAbsent("OTEL_SDK_DISABLED", "false");
    }
    boolean tracingEnabled = "false".equalsIgnoreCase(environment.get("OTEL_SDK_DISABLED"));
    if (tracingEnabled) {
      environment.merge(
          "OTEL_RESOURCE_ATTRIBUTES",
          "service.name=justonce",
          (attributes, name) -> attributes.isBlank() ? name : name + "," + attributes);
      environment.putIfAbsent("OTEL_METRICS_EXPORTER", "none");
      environment.putIfAbsent("OTEL_LOGS_EXPORTER", "none");
    }
    updateDropin(server, "telemetry.xml", tracingEnabled);
    updateDropin(server, "management.xml", settings.get("http.management.port").isPresent());
  }

  private static void updateDropin(Path server, String name, boolean enabled) throws IOException {
    Path file = Files.createDirectories(server.resolve("configDropins/defaults")).resolve(name);
    Files.deleteIfExists(file);
    if (enabled) {
      try (InputStream resource = OptionalFeatures.class.getResourceAsStream(name)) {
        Files.copy(resource, file);
      }
    }
  }
}
