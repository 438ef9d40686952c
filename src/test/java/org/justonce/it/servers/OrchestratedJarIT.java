package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.TestBed;
import org.justonce.node.Version;

/** Tests the server jar with the settings that are typical of a container platform. */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
class OrchestratedJarIT {

  private final int managementPort = Ports.free();

  @TempDir private Path folder;

  private HttpResponse<String> getFromManagementPort(PackagedServer server, String path)
      throws Exception {
    return server.call("none", "GET", "http://127.0.0.1:" + managementPort + path, "");
  }

  @Test
  void supportsATlsProxySecretFilesAManagementPortTracingAndDraining(TestBed bed) throws Exception {
    try (Receiver collector = new Receiver()) {
      Map<String, String> variables =
          PackagedServer.environmentFor(bed.postgres().create("orchestrated"));
      variables.putAll(
          Map.of(
              "JUSTONCE_BOOTSTRAP_OPS_KEY_FILE",
              Files.writeString(
                      folder.resolve("key"), variables.remove("JUSTONCE_BOOTSTRAP_OPS_KEY") + "\n")
                  .toString(),
              "JUSTONCE_HTTP_MANAGEMENT_PORT",
              String.valueOf(managementPort),
              "JUSTONCE_HTTP_DRAIN",
              "PT15S",
              "OTEL_EXPORTER_OTLP_ENDPOINT",
              collector.url(),
              "OTEL_EXPORTER_OTLP_PROTOCOL",
              "http/protobuf"));
      trustTheProxy();
      try (PackagedServer server = new PackagedServer(folder, variables)) {
        server.awaitReady();
        assertTheConsoleStaysOnHttps(server);

        String shopKey = ServerJarIT.createProductAndShopKey(server);

        assertThat(server.call(shopKey, "GET", "/metrics", "").statusCode()).isEqualTo(404);
        assertThat(getFromManagementPort(server, "/metrics").body())
            .contains("version=\"" + Version.NUMBER);
        assertThat(getFromManagementPort(server, "/health/ready").statusCode()).isEqualTo(200);

        await("a span")
            .until(
                () ->
                    collector.requests().stream()
                        .anyMatch(
                            request ->
                                request.path().endsWith("/v1/traces")
                                    && request.body().contains("stock-movements")));

        server.terminate();
        await("not ready")
            .until(() -> getFromManagementPort(server, "/health/ready").statusCode() == 503);
        assertThat(server.call(shopKey, "POST", Api.ORDERS, Api.orderBody("tea", 1)).statusCode())
            .isEqualTo(201);
      }
    }
  }

  /** Installs the manual's server configuration for running behind a proxy. */
  private void trustTheProxy() throws IOException {
    Files.copy(
        Manual.example("proxy.xml"),
        Files.createDirectories(folder.resolve("justonce-data/config")).resolve("proxy.xml"));
  }

  private static void assertTheConsoleStaysOnHttps(PackagedServer server) throws Exception {
    assertThat(
            server
                .getAsTlsProxy("/admin/index.xhtml")
                .headers()
                .firstValue("Location")
                .orElseThrow())
        .startsWith("https://")
        .contains("/admin/login.xhtml");
    assertThat(server.getAsTlsProxy("/admin/login.xhtml").headers().allValues("Set-Cookie"))
        .isNotEmpty()
        .allMatch(cookie -> cookie.contains("; Secure"));
  }
}
