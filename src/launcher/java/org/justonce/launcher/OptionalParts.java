package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The parts of the server's configuration that cost nothing unless a setting asks for them. */
final class OptionalParts {

  private OptionalParts() {}

  /** Puts them into the server's folder, and completes its environment. */
  static void choose(Path server, Settings settings, Map<String, String> environment)
      throws IOException {
    if (Stream.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT",
            "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
            "OTEL_TRACES_EXPORTER")
        .anyMatch(name -> !environment.getOrDefault(name, "").isBlank())) {
      // MicroProfile's default is the opposite of OpenTelemetry's
      environment.putIfAbsent("OTEL_SDK_DISABLED", "false");
    }
    boolean traces = "false".equalsIgnoreCase(environment.get("OTEL_SDK_DISABLED"));
    if (traces) {
      environment.merge(
          "OTEL_RESOURCE_ATTRIBUTES",
          "service.name=justonce",
          (given, name) -> given.isBlank() ? name : name + "," + given);
      environment.putIfAbsent("OTEL_METRICS_EXPORTER", "none");
      environment.putIfAbsent("OTEL_LOGS_EXPORTER", "none");
    }
    put(server, "telemetry.xml", traces);
    put(server, "management.xml", settings.get("http.management.port").isPresent());
  }

  private static void put(Path server, String name, boolean isWanted) throws IOException {
    Path file = Files.createDirectories(server.resolve("configDropins/defaults")).resolve(name);
    Files.deleteIfExists(file);
    if (isWanted) {
      try (InputStream part = OptionalParts.class.getResourceAsStream(name)) {
        Files.copy(part, file);
      }
    }
  }
}
