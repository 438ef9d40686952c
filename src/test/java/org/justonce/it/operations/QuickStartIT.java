package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;

/**
 * Runs the README's commands for the server, the shop and the demo in a clean copy of the sources.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("landing")
@Tag("not-per-server")
class QuickStartIT {

  @TempDir private Path projectCopy;
  @TempDir private Path otherCopy;

  @Test
  void libertyRunStartsTheServerAndTheShopAndTheDemoWorkBesideIt() throws IOException {
    Maven.copyProject(projectCopy, "LICENSE", "liberty", "sql", "src");
    try (DevelopmentRun run = new DevelopmentRun(projectCopy, "liberty:run")) {
      String output = run.awaitOutput(DevelopmentRun.READY);
      assertThat(output)
          .containsSubsequence(
              run.uri("/admin/").toString(), run.uri("/openapi/ui/").toString(), "demo-key-ops")
          .endsWith("./mvnw -q -Pshop\n")
          .doesNotContainIgnoringCase("warning", "error")
          .doesNotContainPattern(" [WE] ");
      assertThat(output.lines()).hasSizeLessThanOrEqualTo(40);
      ProcessHandle server = run.server();
      assertThat(server.info().commandLine().orElseThrow()).contains("-XX:TieredStopAtLevel=1");
      assertDeploysTheLibrarysJar();
      HttpClient http = HttpClient.newHttpClient();
      HttpRequest metrics = HttpRequest.newBuilder(run.uri("/metrics")).build();
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .untilAsserted(
              () ->
                  assertThat(http.send(metrics, HttpResponse.BodyHandlers.ofString()).body())
                      .containsPattern("justonce_queue_consumers\\{.*\"justonce.orders\".*} 5"));
      assertASecondServerIsRejected();
      runShopAndDemo(run.port, run.brokerUrl, run.providerPort);

      run.terminate();
      await("the server ends with its command").until(() -> !server.isAlive());
    }
  }

  /** Each of the database and the broker is enough to show that a data folder is in use. */
  private void assertASecondServerIsRejected() throws IOException {
    try (DevelopmentRun sameFolder = new DevelopmentRun(projectCopy, "liberty:run")) {
      assertThat(sameFolder.awaitFailure()).contains("already running", "./mvnw liberty:stop");
    }
    Maven.copyProject(otherCopy, "src/launcher", "src/settings", "src/server/pom.xml");
    for (String store : List.of("derby", "broker")) {
      Path data = Files.createDirectory(otherCopy.resolve("data-with-" + store));
      Files.createSymbolicLink(data.resolve(store), projectCopy.resolve(".data").resolve(store));
      try (DevelopmentRun sameData =
          new DevelopmentRun(
              otherCopy, "liberty:run", "-Dliberty.bootstrap.justonce.data.dir=" + data)) {
        assertThat(sameData.awaitFailure())
            .contains(
                "another process uses the data folder " + data,
                "data.dir=" + otherCopy.resolve(".data"));
      }
    }
  }

  private void assertDeploysTheLibrarysJar() throws IOException {
    Path deployed =
        projectCopy.resolve("target/liberty/wlp/usr/servers/justonce/apps/justonce.war");
    try (ZipFile war = new ZipFile(deployed.toFile())) {
      assertThat(war.stream().map(ZipEntry::getName))
          .filteredOn(name -> name.startsWith("WEB-INF/lib/justonce-"))
          .map(name -> name.replaceFirst(".*/(.*)-[0-9.]+jar", "$1"))
          .containsExactlyInAnyOrder("justonce-layers", "justonce-settings");
    }
  }

  /** The demo uses the provider that the shop's command has started. */
  private void runShopAndDemo(int port, String brokerUrl, int providerPort) throws IOException {
    int shopPort = Ports.free();
    Path log = projectCopy.resolve("shop.log");
    ProcessBuilder command = Maven.command(projectCopy, log, "-q", "-Pshop");
    command.environment().put("JUSTONCE_HTTP_PORT", String.valueOf(port));
    command.environment().put("DEMO_PROVIDER_PORT", String.valueOf(providerPort));
    command.environment().put("DEMO_SHOP_PORT", String.valueOf(shopPort));
    Process shop = command.start();
    try {
      await("the shop")
          .atMost(Duration.ofMinutes(10))
          .until(() -> !shop.isAlive() || Files.readString(log).contains("Ctrl-C"));
      assertThat(log).content().contains("Example shop   http://127.0.0.1:" + shopPort + "/");
      URI cart = URI.create("http://127.0.0.1:" + shopPort + "/");
      assertThat(
              new Call(HttpClient.newHttpClient(), cart, "GET", HttpRequest.BodyPublishers.noBody())
                  .send()
                  .text())
          .contains("Hand grinder", "Check out");
      runDemo(port, brokerUrl, providerPort);
    } finally {
      shop.descendants().forEach(ProcessHandle::destroyForcibly);
      ProcessEnd.kill(shop);
    }
  }

  private void runDemo(int port, String brokerUrl, int providerPort) throws IOException {
    Path log = projectCopy.resolve("demo.log");
    ProcessBuilder command = Maven.command(projectCopy, log, "-q", "-Pdemo");
    command.environment().put("JUSTONCE_HTTP_PORT", String.valueOf(port));
    command.environment().put("JUSTONCE_BROKER_URL", brokerUrl);
    command.environment().put("DEMO_PROVIDER_PORT", String.valueOf(providerPort));
    Process demo = command.start();
    try {
      await("the demo").atMost(Duration.ofMinutes(10)).until(() -> !demo.isAlive());
      assertThat(log).content().contains("The books agree.");
      assertThat(demo.exitValue()).isZero();
    } finally {
      demo.descendants().forEach(ProcessHandle::destroyForcibly);
      ProcessEnd.kill(demo);
    }
  }
}
