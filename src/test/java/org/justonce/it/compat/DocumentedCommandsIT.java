package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.demo.provider.TestProvider;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests that the commands in the manual print the output shown below them. The {@code bash} blocks
 * of each page run in one shell, against a server with development data and the test provider.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentedCommandsIT {

  /** Matches a fenced code block. Group 1 is the language, and group 2 the content. */
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");

  /** The languages of blocks that show what a command prints. */
  private static final Set<String> OUTPUT_LANGUAGES = Set.of("", "json");

  /** Matches an HTTP status line, or a JSON field whose value is the same in every run. */
  private static final Pattern STABLE_OUTPUT =
      Pattern.compile("HTTP/1\\.1 \\d{3}|\"\\w+\":(?:true|false|\"[A-Za-z][A-Za-z_-]*\")");

  private static final String BLOCK_SEPARATOR = "=== next block ===";
  private static final int TIMEOUT_MINUTES = 5;

  /** The page whose first block sets the variables that all pages use. */
  private static final String VARIABLES_PAGE = "shop/api.md";

  @AutoClose private final AppServer server;

  DocumentedCommandsIT(TestBed bed) throws IOException {
    int providerPort = Ports.free();
    server =
        bed.start(
            ServerSetup.derby("documented", TestArchive.product()).withDemoProvider(providerPort));
    bed.keep(
        new TestProvider(
            providerPort,
            server.uri("/"),
            TestProvider.DEVELOPMENT_SECRET,
            Files.createTempDirectory(ServerFolder.ofTests(), "test-provider")));
  }

  static List<Path> pagesWithCommands() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (Path page : Manual.pages()) {
      if (Files.readString(page).contains("```bash")) {
        pages.add(page);
      }
    }
    return pages;
  }

  private static String variables() throws IOException {
    return BLOCK
        .matcher(Files.readString(Manual.page(VARIABLES_PAGE)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(2);
  }

  @ParameterizedTest
  @MethodSource("pagesWithCommands")
  void eachCommandPrintsItsDocumentedOutput(Path page) throws Exception {
    String text = Files.readString(page);
    List<String> commands = new ArrayList<>();
    List<List<String>> expectedOutputs = new ArrayList<>();
    int end = 0;
    for (MatchResult block : BLOCK.matcher(text).results().toList()) {
      if (block.group(1).equals("bash")) {
        commands.add(block.group(2));
        expectedOutputs.add(new ArrayList<>());
      } else if (!expectedOutputs.isEmpty()
          && OUTPUT_LANGUAGES.contains(block.group(1))
          && isBlankBetween(text, end, block.start())) {
        expectedOutputs.get(expectedOutputs.size() - 1).addAll(stableParts(block.group(2)));
      }
      end = block.end();
    }
    assertThat(commands).as("commands of " + page).isNotEmpty();

    String[] outputs = run(page, commands).split(BLOCK_SEPARATOR, -1);
    assertThat(outputs).hasSize(commands.size());
    for (int i = 0; i < outputs.length; i++) {
      String output = outputs[i];
      assertThat(expectedOutputs.get(i)).as(commands.get(i)).allMatch(output::contains);
    }
  }

  private static boolean isBlankBetween(String text, int end, int nextStart) {
    return text.substring(end, nextStart).isBlank();
  }

  private static List<String> stableParts(String output) {
    return STABLE_OUTPUT.matcher(output).results().map(MatchResult::group).toList();
  }

  private String run(Path page, List<String> commands) throws IOException, InterruptedException {
    Path output = ServerFolder.ofTests().resolve(page.toString().replace('/', '-') + ".log");
    String script =
        "set -eo pipefail\n"
            + variables()
            + String.join("\necho '" + BLOCK_SEPARATOR + "'\n", commands)
                .replaceAll(
                    "(?<=usr/servers/)justonce(?=/)", Matcher.quoteReplacement("justonce-test"));
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script);
    var environment = shell.environment();
    environment.merge(
        "PATH", System.getProperty("java.home") + "/bin", (path, java) -> java + ":" + path);
    environment.put("JUSTONCE_HTTP_PORT", String.valueOf(server.setup().httpPort()));
    environment.put("JUSTONCE_BROKER_URL", server.setup().brokerUrl());
    environment.put("JUSTONCE_BROKER_USER", ServerSetup.BROKER_USER);
    environment.put("JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD);
    Process process = shell.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      boolean ended = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      String text = Files.readString(output);
      assertThat(ended).as("ended: " + text).isTrue();
      assertThat(process.exitValue()).as(text).isZero();
      return text;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
