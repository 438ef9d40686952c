package org.justonce.it.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/** Runs the streaming tests on Open Liberty with a heap of only 256 MB. */
class StreamsOnLibertyIT extends StreamsContract {

  private static final int EXPRESS_PORT = Ports.free();

  StreamsOnLibertyIT(TestBed bed) {
    super(bed, ServerKind.LIBERTY, StreamsOnLibertyIT::withExpressRoute);
  }

  private static ServerSetup withExpressRoute(ServerSetup setup) {
    String route = "justonce.gateway.routes.express.";
    String url = "http://127.0.0.1:" + EXPRESS_PORT + "/api";
    return setup
        .withJvmOptions(
            Stream.concat(setup.jvmOptions().stream(), Stream.of("-Xmn64m", "-Xms256m", "-Xmx256m"))
                .toList())
        .with(route + "url", url)
        .with(route + "auth-url", url + "/me")
        .with(route + "open-paths", "/login");
  }

  @Test
  void anExpressServiceBehavesTheSameThroughTheGateway(@TempDir Path folder)
      throws IOException, InterruptedException {
    for (String file : List.of("package.json", "service.js", "differential.js")) {
      Files.copy(Path.of("src/test/resources/express", file), folder.resolve(file));
    }

    Process node =
        new ProcessBuilder(
                "sh",
                "-c",
                "npm install --ignore-scripts --no-audit --no-fund && timeout 600 node --test-reporter=tap differential.js \"$@\"",
                "sh",
                String.valueOf(EXPRESS_PORT),
                app.server().uri("/gateway/express").toString(),
                System.getProperty("justonce.test.chromium", "/usr/bin/chromium"))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(node.getInputStream().readAllBytes(), UTF_8))
        .contains("# pass 28", "# fail 0");
    assertThat(node.waitFor()).isZero();
  }
}
