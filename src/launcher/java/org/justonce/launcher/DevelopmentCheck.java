package org.justonce.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.setting.Rule;

/** Checks that the development server's folders and ports are free, before anything is built. */
final class DevelopmentCheck {

  /** The development server's folder within the project. */
  static final String SERVER_FOLDER = "target/liberty/wlp/usr/servers/justonce";

  private static final Pattern POM_SETTING =
      Pattern.compile("<liberty\\.bootstrap\\.(justonce\\.[^>]+)>([^<]*)<");

  private static final Pattern OPTION =
      Pattern.compile("(?:-D)?liberty\\.(?:bootstrap|var|env)\\.([^=]+)=(.*)");

  /** The files that the executable jar, Derby and the embedded broker lock while they run. */
  private static final List<String> DATA_LOCKS =
      List.of("lock", "derby/dbex.lck", "broker/lock/serverlock.1");

  private DevelopmentCheck() {}

  /** The settings that the server will get. Maven's options override the pom, and it the rest. */
  static Settings settings(Path project, List<String> arguments, Map<String, String> environment)
      throws IOException {
    Properties properties = new Properties();
    Stream.concat(
            POM_SETTING.matcher(Files.readString(project.resolve("pom.xml"))).results(),
            arguments.stream().map(OPTION::matcher).filter(Matcher::matches))
        .forEach(
            setting ->
                properties.setProperty(
                    setting.group(1),
                    setting.group(2).replace("${project.basedir}", project.toString())));
    return Settings.of(environment, properties);
  }

  /**
   * Checks the folders first, because a server that runs in them also explains a port in use.
   *
   * @throws StartFailure with the cause and the remedy
   */
  static void verify(Path project, Settings settings) throws StartFailure {
    if (DataFolder.isFileLocked(project.resolve(SERVER_FOLDER).resolve("workarea/.sLock"))) {
      throw new StartFailure(
          "the development server of this folder is already running."
              + " Stop it with Ctrl-C in its terminal, or with ./mvnw liberty:stop");
    }
    Path data = settings.dataFolder();
    if (DATA_LOCKS.stream().map(data::resolve).anyMatch(DataFolder::isFileLocked)) {
      throw new StartFailure(
          "another process uses the data folder %s. Stop that process, or choose another folder:"
                  .formatted(data)
              + " ./mvnw liberty:run -Dliberty.bootstrap.justonce.data.dir=$PWD/.data/other");
    }
    requireFreePort(
        settings.host(), settings.port(), "HTTP", "JUSTONCE_HTTP_PORT=9180 ./mvnw liberty:run");
    Matcher acceptor = StartCheck.ACCEPTOR.matcher(settings.get("broker.acceptor").orElse(""));
    if (settings.brokerKind().equals("embedded") && acceptor.matches()) {
      requireFreePort(
          acceptor.group(1),
          acceptor.group(2),
          "its broker",
          "./mvnw liberty:run -Dliberty.bootstrap.justonce.broker.acceptor=tcp://127.0.0.1:61617");
    }
  }

  private static void requireFreePort(String host, String port, String purpose, String example)
      throws StartFailure {
    Optional<String> error =
        Rule.number(1, 65535).validate("the port", port).isPresent()
            ? Optional.of("that is no port number")
            : StartCheck.bindError(host, Integer.parseInt(port));
    if (error.isPresent()) {
      throw new StartFailure(
          "it needs %s:%s for %s (%s). Free that port, or choose another: %s"
              .formatted(host, port, purpose, error.get(), example));
    }
  }
}
