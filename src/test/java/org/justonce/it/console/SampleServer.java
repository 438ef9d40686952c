package org.justonce.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.justonce.demo.Sample;
import org.justonce.demo.Sandbox;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** A development server with the sample business, the example shop and the test provider. */
final class SampleServer implements AutoCloseable {

  static final String OPERATOR_KEY = "demo-key-ops";

  private final AppServer server;
  private final Sandbox sandbox;
  private final int shopPort = Ports.free();

  SampleServer(TestBed bed, String name, Path dataFolder) {
    int providerPort = Ports.free();
    server =
        bed.start(ServerSetup.derby(name, TestArchive.product()).withDemoProvider(providerPort));
    Map<String, String> environment =
        Map.of(
            "JUSTONCE_HTTP_PORT", String.valueOf(server.setup().httpPort()),
            "JUSTONCE_BROKER_URL", server.setup().brokerUrl(),
            "JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD,
            "DEMO_PROVIDER_PORT", String.valueOf(providerPort),
            "DEMO_SHOP_PORT", String.valueOf(shopPort),
            "DEMO_DATA_DIR", dataFolder.toString());
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, UTF_8);
    assertThat(Sample.run(environment, out)).as(() -> output.toString(UTF_8)).isZero();
    sandbox = Sandbox.start(environment, out);
  }

  AppServer server() {
    return server;
  }

  URI shop() {
    return URI.create("http://127.0.0.1:" + shopPort + "/");
  }

  /** Returns a browser of 1280 by 800 pixels that shows the overview. */
  Browser logIn() {
    Browser browser = new Browser(server.uri("/admin/"));
    browser.setSize(1280, 800);
    browser.open("login.xhtml");
    browser.type("API key", OPERATOR_KEY);
    browser.press("Log in");
    browser.awaitText("Needs attention");
    return browser;
  }

  @Override
  public void close() {
    sandbox.close();
    server.close();
  }
}
