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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * The commands of the documents do what stands below them. Blocks marked {@code bash} are run as a
 * reader would: page by page, each in one shell, against a server with development data.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@ExtendWith(TestBedExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentedCommandsIT {

  /** A block, its language, and its text. */
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");

  /** The languages of blocks that show what a command prints. */
  private static final Set<String> OUTPUT = Set.of("", "json");

  /** A status line, or a member whose value does not differ from run to run. */
  private static final Pattern FACT =
      Pattern.compile("HTTP/1\\.1 \\d{3}|\"\\w+\":(?:true|false|\"[A-Za-z][A-Za-z_-]*\")");

  private static final String NEXT = "=== next block ===";
  private static final int MINUTES = 5;

  private final AppServer server;

  DocumentedCommandsIT(TestBed bed) {
    this.server =
        bed.start(ServerSetup.derby("documented", TestArchive.product()).withDemoProvider(9090));
  }

  @AfterAll
  void close() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/docs/getting-started.md",
        "src/docs/api.md",
        "src/docs/capture.md",
        "src/docs/messaging.md",
        "src/docs/monitoring.md",
        "src/docs/operating.md",
        "src/docs/providers.md",
        "src/docs/webhooks.md"
      })
  void eachCommandDoesWhatStandsBelowIt(String page) throws Exception {
    String text = Files.readString(Path.of(page));
    List<String> commands = new ArrayList<>();
    List<List<String>> promised = new ArrayList<>();
    int end = 0;
    for (MatchResult block : BLOCK.matcher(text).results().toList()) {
      if (block.group(1).equals("bash")) {
        commands.add(block.group(2));
        promised.add(new ArrayList<>());
      } else if (!promised.isEmpty()
          && OUTPUT.contains(block.group(1))
          && follows(text, end, block.start())) {
        promised.get(promised.size() - 1).addAll(facts(block.group(2)));
      }
      end = block.end();
    }
    assertThat(commands).as("commands of " + page).isNotEmpty();

    String[] printed = run(page, commands).split(NEXT, -1);
    assertThat(printed).hasSize(commands.size());
    for (int i = 0; i < printed.length; i++) {
      String output = printed[i];
      assertThat(promised.get(i)).as(commands.get(i)).allMatch(output::contains);
    }
  }

  /** Whether nothing stands between a block and the one before it. */
  private static boolean follows(String text, int end, int begin) {
    return text.substring(end, begin).isBlank();
  }

  private static List<String> facts(String output) {
    return FACT.matcher(output).results().map(MatchResult::group).toList();
  }

  private String run(String page, List<String> commands) throws IOException, InterruptedException {
    Path output = ServerFolder.ofTests().resolve(page.replace('/', '-') + ".log");
    String script =
        "set -eo pipefail\n"
            + String.join("\necho '" + NEXT + "'\n", commands)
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
      boolean ended = process.waitFor(MINUTES, TimeUnit.MINUTES);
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
