package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;

/**
 * Tests that a node which does not serve gives no connection or 503. Shops and payment providers
 * take a 404 as final.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class UnavailableNodeIT {

  private static final int NO_CONNECTION = 0;
  private static final List<String> PATHS =
      List.of(Api.ORDERS, "/api/v1/webhooks/test-pay", "/gateway/shop/orders");

  private static ServerSetup setup(String name, PostgresDatabase database) {
    return ServerSetup.postgres(name, TestArchive.product(), database)
        .with("justonce.gateway.routes.shop.url", "http://127.0.0.1:" + Ports.free());
  }

  /** Calls all paths until the work is done, and returns the statuses that it got. */
  private static Set<Integer> statusesDuring(AppServer server, Runnable work) {
    Set<Integer> statuses = ConcurrentHashMap.newKeySet();
    CompletableFuture<Void> running = CompletableFuture.runAsync(work);
    await()
        .atMost(AppServer.START)
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              boolean isDone = running.isDone();
              PATHS.forEach(path -> statuses.add(server.status(path)));
              return isDone;
            });
    running.join();
    return statuses;
  }

  private static void awaitLog(AppServer server, String regex) {
    await(regex)
        .atMost(AppServer.START)
        .until(() -> server.log().matches("(?s).*(" + regex + ").*"));
  }

  @ParameterizedTest
  @EnumSource
  void aMisspeltSettingFailsTheStartWithoutA404(ServerKind kind, TestBed bed) {
    String name = "misspelt_" + kind.name().toLowerCase(Locale.ROOT);
    ServerSetup setup =
        setup(name, bed.postgres().create(name)).with("justonce.approval.threshold", "500 EUR");
    try (AppServer server = bed.launch(setup, kind)) {
      assertThat(
              statusesDuring(server, () -> awaitLog(server, "CWWKF0011I|WFLYSRV0026| ready in ")))
          .isSubsetOf(NO_CONNECTION, 503);
      assertThat(server.log()).contains("did you mean JUSTONCE_APPROVAL_THRESHOLDS?");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNodeStartsAndStopsWithoutA404(ServerKind kind, TestBed bed) {
    String name = "stopping_" + kind.name().toLowerCase(Locale.ROOT);
    try (AppServer server = bed.launch(setup(name, bed.postgres().create(name)), kind)) {
      assertThat(statusesDuring(server, server::awaitReady)).contains(401).doesNotContain(404);
      // WildFly removes its host just before it closes its port, and has no setting for that 404.
      if (kind != ServerKind.WILDFLY) {
        assertThat(statusesDuring(server, server::stop)).doesNotContain(404);
      }
    }
  }

  /** The shipped timeout never ends, but an operator's own Liberty may have another. */
  @Test
  void aPortThatOpensBeforeTheApplicationGives503(TestBed bed, @TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("application.xml"),
        Files.readString(Path.of("liberty/application.xml"))
            .replaceFirst("startTimeout=\"\\w+\"", "startTimeout=\"1s\""));
    PostgresDatabase database = bed.postgres().create("slow_start");
    try (TcpProxy proxy = TcpProxy.to(database.port())) {
      proxy.cut();
      ServerSetup setup =
          setup("slow-start", database.viaPort(proxy.port()))
              .with("justonce.db.start.wait", AppServer.START.toString())
              .running(
                  TestedApplication.configuredBy(
                      folder, TestArchive.product(), "justonce.war", Api.ORDERS));
      try (AppServer server = bed.launch(setup, ServerKind.LIBERTY)) {
        assertThat(statusesDuring(server, () -> awaitLog(server, "Waiting for the database")))
            .isSubsetOf(NO_CONNECTION, 503);
        assertThat(statusesDuring(server, () -> awaitLog(server, "CWWKF0011I")))
            .isSubsetOf(NO_CONNECTION, 503);

        proxy.mend();
        assertThat(statusesDuring(server, server::awaitReady)).contains(401).doesNotContain(404);
      }
    }
  }
}
