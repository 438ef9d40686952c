package org.justonce.launcher;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.setting.Rule;

/** Checks that the development server's folders and ports are free, before anything is built. */
final class DevelopmentCheck {

  /** The development server's folder within the project. */
  static final String SERVER_FOLDER = "target/liberty/wlp/usr/servers/justonce";

  /** The pom that has the development server's settings. */
  static final String SERVER_POM = "src/server/pom.xml";

  private static final Pattern POM_SETTING =
      Pattern.compile("<liberty\\.bootstrap\\.(justonce\\.[^>]+)>([^<]*)<");

  private static final Pattern OPTION =
      Pattern.compile("(?:-D)?liberty\\.(?:bootstrap|var|env)\\.([^=]+)=(.*)");

  /** The files that the executable jar, Derby and the embedded broker lock while they run. */
  private static final List<String> DATA_LOCKS =
      List.of("lock", "derby/dbex.lck", "broker/lock/serverlock.1");

  private static final String OPTION_PREFIX = "-Dliberty.bootstrap.justonce.";

  private final List<String> conflicts = new ArrayList<>();

  /** The user's arguments, changed so that they avoid the conflicts. */
  private final List<String> remedy;

  private DevelopmentCheck(List<String> arguments) {
    this.remedy = new ArrayList<>(arguments);
  }

  /**
   * The settings that the server will get. Options override the pom, and the pom overrides
   * variables.
   */
  static Settings settings(Path project, List<String> arguments, Map<String, String> environment)
      throws IOException {
    Properties properties = new Properties();
    Stream.concat(
            POM_SETTING.matcher(Files.readString(project.resolve(SERVER_POM))).results(),
            arguments.stream().map(OPTION::matcher).filter(Matcher::matches))
        .forEach(
            setting ->
                properties.setProperty(
                    setting.group(1),
                    setting.group(2).replace("${root.folder}", project.toString())));
    return Settings.of(environment, properties);
  }

  /**
   * Checks the server's folder first, because a server that runs in it explains all other
   * conflicts.
   *
   * @param arguments the arguments that the user has given to {@code mvnw}
   * @throws StartFailure with all conflicts, and one command that avoids them
   */
  static void verify(Path project, Settings settings, List<String> arguments) throws StartFailure {
    if (DataFolder.isFileLocked(project.resolve(SERVER_FOLDER).resolve("workarea/.sLock"))) {
      throw new StartFailure(
          "the development server of this folder is already running. Stop it with ./mvnw liberty:stop");
    }
    DevelopmentCheck check = new DevelopmentCheck(arguments);
    Path data = settings.dataFolder();
    if (DATA_LOCKS.stream().map(data::resolve).anyMatch(DataFolder::isFileLocked)) {
      check.conflicts.add("another process uses the data folder " + data);
      Path own = project.resolve(".data");
      check.setOption("data.dir", data.equals(own) ? own.resolve("other") : own);
    }
    int httpPort = check.freePort("HTTP", settings.host(), settings.port());
    Matcher acceptor = StartCheck.ACCEPTOR.matcher(settings.get("broker.acceptor").orElse(""));
    if (settings.brokerKind().equals("embedded") && acceptor.matches()) {
      int port = check.freePort("the broker", acceptor.group(1), acceptor.group(2));
      if (port != Integer.parseInt(acceptor.group(2))) {
        check.setOption("broker.acceptor", "tcp://" + acceptor.group(1) + ":" + port);
      }
    }
    if (!check.conflicts.isEmpty()) {
      check.removeOption("http.port");
      throw new StartFailure(
          "%s. Stop the other process, or run: %s./mvnw %s"
              .formatted(
                  String.join("; ", check.conflicts),
                  portVariable(String.valueOf(httpPort)),
                  check.remedy.stream().map(DevelopmentCheck::quoted).collect(joining(" "))));
    }
  }

  /** The prefix of a shell command that tells the server and the example shop this HTTP port. */
  static String portVariable(String port) {
    return port.equals("9080") ? "" : "JUSTONCE_HTTP_PORT=" + port + " ";
  }

  /** Returns the port if it is free. Otherwise notes the conflict, and returns a free port. */
  private int freePort(String purpose, String host, String port) throws StartFailure {
    Optional<String> wrongPort = Rule.number(1, 65535).validate("the port of " + purpose, port);
    if (wrongPort.isPresent()) {
      throw new StartFailure(wrongPort.get());
    }
    int wanted = Integer.parseInt(port);
    Optional<String> error = StartCheck.bindError(host, wanted);
    if (error.isEmpty()) {
      return wanted;
    }
    String conflict = "%s needs %s:%s (%s)".formatted(purpose, host, port, error.get());
    conflicts.add(conflict);
    return IntStream.range(wanted + 100, Math.min(wanted + 200, 65536))
        .filter(other -> StartCheck.bindError(host, other).isEmpty())
        .findFirst()
        .orElseThrow(() -> new StartFailure(conflict + ". Choose another host or port"));
  }

  private void setOption(String setting, Object value) {
    removeOption(setting);
    remedy.add(OPTION_PREFIX + setting + "=" + value);
  }

  private void removeOption(String setting) {
    remedy.removeIf(argument -> argument.startsWith(OPTION_PREFIX + setting + "="));
  }

  private static String quoted(String argument) {
    return argument.matches("[\\w./:=,-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
  }
}
