package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.UncheckedIo;

/** Reads the manual's commands and example files, and runs commands as a reader does. */
public final class Manual {

  private static final Path FOLDER = Path.of("src/docs").toAbsolutePath();
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

  private Manual() {}

  /** Returns the README and every page below {@code src/docs}, relative to the project's folder. */
  public static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/docs"))) {
      return Stream.concat(
              Stream.of(Path.of("README.md")),
              files.filter(file -> file.toString().endsWith(".md")).sorted())
          .toList();
    }
  }

  /** Returns the file of a page such as {@code shop/api.md}. */
  public static Path page(String name) {
    return FOLDER.resolve(name);
  }

  public static Path example(String name) {
    return FOLDER.resolve("examples").resolve(name);
  }

  /** Returns the page's {@code sh} blocks, from this heading on. */
  public static List<String> commands(String page, String heading) throws IOException {
    String text = Files.readString(page(page));
    assertThat(text).contains("\n" + heading + "\n");
    return SHELL_BLOCK
        .matcher(text.substring(text.indexOf("\n" + heading + "\n")))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  /** Returns the page's first {@code sh} block that contains the text. */
  public static String block(String page, String text) {
    return SHELL_BLOCK
        .matcher(UncheckedIo.get(() -> Files.readString(page(page))))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError(page + " has no block with " + text));
  }

  /** Runs a script in Bash, asserts that each command succeeds, and returns the output. */
  public static String run(String script, Path folder, Map<String, String> variables)
      throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    shell.environment().putAll(variables);
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    ProcessEnd.await(process);
    assertThat(process.exitValue()).as("%s%n%s", script, output).isZero();
    return output;
  }
}
