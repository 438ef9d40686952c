package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Folders;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestBed;
import org.justonce.node.Version;

/** Tests the executable {@code justonce-server.jar} from the command line. */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("not-per-server")
@Tag("landing")
class ServerJarIT {

  static final String OPERATOR_KEY = "first-key-of-an-operator-" + UUID.randomUUID();
  private static final String PRODUCT_PATH = "/api/v1/products/tea";
  private static final String FAILURE_PREFIX = "Justonce did not start: ";

  @TempDir private Path folder;

  /** Creates a product with ten units in stock, and returns the API key of a new shop. */
  static String createProductAndShopKey(PackagedServer server) throws Exception {
    server.callForJson(
        OPERATOR_KEY,
        "PUT",
        PRODUCT_PATH,
        "{\"name\":\"Tea\",\"currency\":\"EUR\",\"priceMinor\":100}");
    server.callForJson(
        OPERATOR_KEY,
        "POST",
        PRODUCT_PATH + "/stock-movements",
        "{\"quantity\":10,\"reference\":\"first\"}");
    String keyRequest =
        "{\"client\":\"shop\",\"tenant\":\"acme\",\"roles\":[\"orders\"],\"reason\":\"a test\"}";
    return server
        .callForJson(OPERATOR_KEY, "POST", Api.ADMIN + "/api-keys", keyRequest)
        .getString("key");
  }

  private static JsonObject placeOrder(PackagedServer server, String shopKey) throws Exception {
    return server.callForJson(shopKey, "POST", Api.ORDERS, Api.orderBody("tea", 1));
  }

  private static void payByMessage(
      PackagedServer server, String shopKey, String brokerUrl, Settlement payment, String outcome) {
    try (PaymentQueue queue = PaymentQueue.at(brokerUrl)) {
      queue.send("result-1", payment.asEvent());
    }
    String history = Api.ORDERS + "/" + payment.orderId() + "/history";
    await(outcome).until(() -> server.call(shopKey, "GET", history, "").body().contains(outcome));
  }

  private void tar(String... arguments) throws IOException {
    List<String> command = Stream.concat(Stream.of("tar"), Stream.of(arguments)).toList();
    Process tar = new ProcessBuilder(command).directory(folder.toFile()).start();
    ProcessEnd.await(tar);
    assertThat(tar.exitValue()).isZero();
  }

  @Test
  void aRestoredBackupHasTheOrdersIdempotencyKeysAndMessages() throws Exception {
    String brokerUrl = "tcp://127.0.0.1:" + Ports.free();
    Map<String, String> variables =
        Map.of(
            "JUSTONCE_BOOTSTRAP_OPS_KEY",
            OPERATOR_KEY,
            "JUSTONCE_BROKER_ACCEPTOR",
            brokerUrl,
            "JUSTONCE_BROKER_USER",
            ServerSetup.BROKER_USER,
            "JUSTONCE_BROKER_PASSWORD",
            ServerSetup.BROKER_PASSWORD);
    String shopKey;
    JsonObject placedOrder;
    Settlement payment;
    EventSubscription events;
    try (PackagedServer server = new PackagedServer(folder, variables)) {
      server.awaitReady();
      assertThat(server.outputLines())
          .as("startup prints no informational messages")
          .noneMatch(line -> line.matches(".*([0-9]{4}[AI]: |flyway).*"));
      events = EventSubscription.openEmbedded(brokerUrl, "warehouse");
      shopKey = createProductAndShopKey(server);
      placedOrder = placeOrder(server, shopKey);
      payment = Settlement.of(placedOrder.getString("id"));
      payByMessage(server, shopKey, brokerUrl, payment, "APPLIED");
    }
    tar("-C", "justonce-data", "--exclude=./wlp", "--exclude=./logs", "-czf", "data.tar.gz", ".");
    Folders.delete(folder.resolve("justonce-data"));
    Path restoreFolder = folder.resolve("another machine");
    tar(
        "-C",
        Files.createDirectories(restoreFolder.resolve("justonce-data")).toString(),
        "-xzf",
        "data.tar.gz");

    try (PackagedServer server = new PackagedServer(restoreFolder, variables)) {
      server.awaitReady();
      assertThat(placeOrder(server, shopKey)).as("the retry").isEqualTo(placedOrder);
      assertThat(server.callForJson(shopKey, "GET", PRODUCT_PATH, "").getInt("available"))
          .isEqualTo(9);
      payByMessage(server, shopKey, brokerUrl, payment, "DUPLICATE_DELIVERY");
      List<JsonObject> receivedEvents = new ArrayList<>();
      await().until(() -> receivedEvents.addAll(events.take()) && receivedEvents.size() >= 2);
      assertThat(receivedEvents)
          .extracting(event -> event.getString("type"))
          .containsExactly("order.placed", "order.paid");
    }
  }

  @Test
  void theServerRunsOnPostgresGuardsItsDataFolderAndStopsWithItsLauncher(TestBed bed)
      throws Exception {
    PostgresDatabase database = bed.postgres().create("server_jar");
    try (PackagedServer server =
        new PackagedServer(folder, PackagedServer.environmentFor(database))) {
      server.awaitReady();
      String order = placeOrder(server, createProductAndShopKey(server)).getString("id");
      assertThat(database.rows().run("SELECT id FROM customer_order")).containsExactly(order);
      assertThat(server.call(Api.OPERATOR, "GET", PRODUCT_PATH, "").statusCode())
          .as("the development API key is rejected")
          .isEqualTo(401);
      for (String page :
          List.of("/health/ready", "/metrics", "/openapi", "/openapi/ui/", "/admin/login.xhtml")) {
        assertThat(server.call(OPERATOR_KEY, "GET", page, "").statusCode()).as(page).isEqualTo(200);
      }

      assertThat(outputOfFailedStart(PackagedServer.environmentFor(database), 1))
          .singleElement()
          .asString()
          .contains("another Justonce runs");
      assertThat(outputOfFailedStart(Map.of(), 78))
          .singleElement()
          .asString()
          .contains("last used with postgres");

      List<ProcessHandle> orphans = server.killLauncher();
      try {
        Path log = folder.resolve("justonce-data/logs/messages.log");
        await("the server has stopped")
            .atMost(AppServer.START)
            .until(() -> Files.readString(log, StandardCharsets.ISO_8859_1).contains("CWWKE0036I"));
      } finally {
        orphans.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private List<String> outputOfFailedStart(Map<String, String> variables, int status)
      throws IOException {
    try (PackagedServer server = new PackagedServer(folder, variables)) {
      assertThat(server.awaitExit()).isEqualTo(status);
      return server.outputLines();
    }
  }

  @Test
  void invalidSettingsAreReportedInOneLineAndNothingIsWritten() throws IOException {
    assertThat(
            outputOfFailedStart(
                Map.of("JUSTONCE_DB_PORT", "x", "JUSTONCE_ORDER_RESERVATION", "30m"), 78))
        .singleElement()
        .asString()
        .startsWith(FAILURE_PREFIX)
        .contains(
            "JUSTONCE_DB_PORT is 'x'",
            "JUSTONCE_ORDER_RESERVATION is '30m'",
            "JUSTONCE_DB_PASSWORD is not set");
    assertThat(folder.resolve("justonce-data")).doesNotExist();
  }

  @Test
  void aStartupFailureOfTheApplicationIsPrintedAsTheLastLine(TestBed bed) throws IOException {
    Map<String, String> variables =
        PackagedServer.environmentFor(bed.postgres().create("server_jar_refused"));
    variables.put("JUSTONCE_DB_NAME", "misspelt");
    variables.put("JUSTONCE_DB_START_WAIT", "PT0S");

    assertThat(outputOfFailedStart(variables, 1))
        .noneMatch(line -> line.startsWith("\tat "))
        .last()
        .asString()
        .startsWith(FAILURE_PREFIX + "Cannot reach the database")
        .contains("\"misspelt\" does not exist");
  }

  @Test
  void theJarContainsTheShippedWarAndNoDevelopmentSettings() throws IOException {
    try (ZipFile jar = new ZipFile(BuildOutput.serverJar().toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .filteredOn(name -> name.startsWith("wlp/usr/"))
          .noneMatch(
              name -> name.matches(".*(\\.properties|\\.env|\\.p12|\\.keys|configDropins.*)"));
      assertThat(jar.getInputStream(jar.getEntry("wlp/usr/servers/justonce/apps/justonce.war")))
          .hasBinaryContent(Files.readAllBytes(BuildOutput.productWar()));
    }
    assertThat(Files.size(BuildOutput.serverJar()))
        .as("only the features in use")
        .isLessThan(220_000_000);
  }

  /** Otherwise an older Java would fail with an error about the version of a class file. */
  @Test
  void java11CanLoadTheMainClass() throws IOException {
    try (JarFile jar = new JarFile(BuildOutput.serverJar().toFile())) {
      String mainClass = jar.getManifest().getMainAttributes().getValue("Main-Class");
      byte[] bytes =
          jar.getInputStream(jar.getEntry(mainClass.replace('.', '/') + ".class")).readAllBytes();

      assertThat(ClassFile.of().parse(bytes).majorVersion()).isEqualTo(ClassFile.JAVA_11_VERSION);
    }
  }

  @Test
  void theJarPrintsTheProjectVersion() throws IOException {
    try (PackagedServer command = new PackagedServer(folder, Map.of(), "--version")) {
      assertThat(command.awaitExit()).isZero();
      assertThat(command.outputLines()).containsExactly("Justonce " + Version.NUMBER);
    }
  }
}
