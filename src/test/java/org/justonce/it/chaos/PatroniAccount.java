package org.justonce.it.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.justonce.fixture.Folders;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.ServerFolder;

/**
 * The operating system account that runs the programs of a {@link PatroniCluster}. PostgreSQL does
 * not run as root, so under root they run as {@code postgres}. They use a temporary folder, because
 * that user may have no access to the project's folder.
 */
final class PatroniAccount implements AutoCloseable {

  static final String POSTGRES_BIN =
      System.getProperty("justonce.test.postgres-bin", "/usr/lib/postgresql/15/bin");

  private static final String USER = "postgres";
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path folder;
  private final Path logs;

  /** Creates the temporary working folder, and a log folder named after the cluster. */
  PatroniAccount(String name) throws IOException {
    logs = ServerFolder.ofTests().resolve(name + "-patroni").toAbsolutePath();
    Folders.delete(logs);
    Files.createDirectories(logs);
    folder = chown(Files.createTempDirectory("justonce-patroni"));
  }

  Path folder() {
    return folder;
  }

  /** Makes the account the owner of the file. */
  Path chown(Path file) throws IOException {
    return IS_ROOT
        ? Files.setOwner(
            file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER))
        : file;
  }

  /** Starts a program, whose output goes to the log of that name. */
  Process start(String log, String... command) {
    return start(log, Map.of(), command);
  }

  /** Clears the inherited environment, which could point the program at another cluster. */
  Process start(String log, Map<String, String> variables, String... command) {
    List<String> commandLine = new ArrayList<>();
    if (IS_ROOT) {
      commandLine.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--init-groups"));
    }
    commandLine.addAll(List.of(command));
    ProcessBuilder program = new ProcessBuilder(commandLine).directory(folder.toFile());
    program.environment().clear();
    program.environment().put("PATH", POSTGRES_BIN + ":" + System.getenv("PATH"));
    program.environment().put("HOME", folder.toString());
    program.environment().put("LANG", "C.UTF-8");
    program.environment().putAll(variables);
    try {
      return program
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(logs.resolve(log + ".log").toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean succeeds(String commands) {
    Process shell = start("commands", "sh", "-ec", commands);
    ProcessEnd.await(shell);
    return shell.exitValue() == 0;
  }

  /** Runs shell commands with the given standard input, and asserts that they succeed. */
  void run(String commands, Map<String, String> variables, String input) {
    Process shell = start("commands", variables, "timeout", "300", "sh", "-ec", commands);
    try (OutputStream stdin = shell.getOutputStream()) {
      stdin.write(input.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    ProcessEnd.await(shell);
    assertThat(shell.exitValue()).as("%s, see %s", commands, logs).isZero();
  }

  @Override
  public void close() {
    Folders.delete(folder);
  }
}
