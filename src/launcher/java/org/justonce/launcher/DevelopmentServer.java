package org.justonce.launcher;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Supervises {@code liberty:run} and {@code liberty:dev}, for which {@code mvnw} starts this class
 * in place of Maven.
 *
 * <p>The Liberty plugin cannot do this itself. It runs no build phase in which a check could take
 * place, it overwrites the files of a running server, and it logs each copied jar to the same
 * logger as the server's warnings.
 */
public final class DevelopmentServer {

  private DevelopmentServer() {}

  /**
   * Exits with 1 if the server does not start, and otherwise as Maven does.
   *
   * @param arguments the project's folder, Maven's executable, and the arguments for Maven
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path project = Path.of(arguments[0]).toAbsolutePath().normalize();
    List<String> mavenArguments = List.of(arguments).subList(2, arguments.length);
    List<String> command = mavenCommand(List.of(arguments).subList(1, arguments.length));
    try {
      Settings settings = DevelopmentCheck.settings(project, mavenArguments, System.getenv());
      DevelopmentCheck.verify(project, settings, mavenArguments);
      System.out.println("Building Justonce.");
      System.exit(run(command, new DevelopmentOutput(project, settings, System.out)));
    } catch (StartFailure e) {
      System.err.println("Justonce did not start: " + e.getMessage());
      System.exit(e.exitStatus());
    }
  }

  /** Makes Maven log whole lines, and among them the server's output, which it logs as INFO. */
  static List<String> mavenCommand(List<String> usersCommand) {
    List<String> command = new ArrayList<>(usersCommand);
    command.removeAll(List.of("-q", "--quiet"));
    command.addAll(1, List.of("--batch-mode", "-Dliberty-log-level=info"));
    if (command.contains("liberty:dev")) {
      command.addAll(1, List.of("-Pdev", "-DskipTests"));
    }
    return command;
  }

  /**
   * Runs Maven to its end, and returns its exit status. Ending Maven also stops the server.
   *
   * @throws StartFailure if the server has failed to start; Maven has ended by then
   */
  static int run(List<String> command, DevelopmentOutput output)
      throws IOException, InterruptedException, StartFailure {
    Process maven =
        new ProcessBuilder(command)
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectErrorStream(true)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(maven).onExit().join()));
    try (BufferedReader lines = maven.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
        if (output.hasFailed()) {
          stop(maven);
        }
      }
    }
    int status = maven.waitFor();
    if (output.hasFailed()) {
      throw new StartFailure(output.failureReason());
    }
    return status;
  }

  /** Stops Maven by its handle, as {@link Process#destroy} would cut off its output. */
  private static ProcessHandle stop(Process maven) {
    maven.toHandle().destroy();
    return maven.toHandle();
  }
}
