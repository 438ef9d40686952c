package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.fixture.Folders;

/** An Open Liberty's own folders: its configuration, copied from the template, and its output. */
public final class ServerFolder implements ServerHome {
  /** Time, thread and logger stand before the level. */
  private static final Pattern COMPLAINT =
      Pattern.compile("(?m)^\\[[^]]+\\] [0-9a-f]{8} \\S+ +[WEF] .*$");

  private static final String TEMPLATE = "justonce-test";

  /** What a server works out at its first start and finds again at the next. */
  private static final List<String> OF_FIRST_START = List.of("workarea", "resources");

  private static final String MORE = "more.xml";

  /** Brokers that are no part of the product, but documented. */
  private static final Path EXAMPLES = Path.of("src/docs/examples");

  private final Path root;
  private final String server;

  private ServerFolder(Path root, String server) {
    this.root = root;
    this.server = server;
  }

  /** The installed server. */
  static Path installation() {
    return BuildOutput.libertyHome();
  }

  /** The server as the build has made it, with the libraries beside it. */
  public static Path template() {
    return installation().resolve("usr/servers").resolve(TEMPLATE);
  }

  /** Where the folders of all test servers are. */
  public static Path ofTests() {
    return installation().getParent().resolveSibling("it");
  }

  /** Lays down a fresh folder; what an earlier run left under its name is deleted. */
  static ServerFolder create(ServerSetup setup) {
    ServerFolder folder = new ServerFolder(ofTests().resolve(setup.name()), setup.name());
    try {
      Folders.delete(folder.root);
      folder.fill(setup);
      if (setup.startsQuickly() && Files.exists(firstStart())) {
        copy(firstStart(), folder.ofServer());
      }
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fill(ServerSetup setup) throws IOException {
    Path template = template();
    Path config = Files.createDirectories(config());
    Files.createDirectories(output());
    Files.createDirectories(config.resolve("apps"));
    try (Stream<Path> entries = Files.list(template)) {
      for (Path file : entries.filter(Files::isRegularFile).toList()) {
        Files.copy(file, config.resolve(file.getFileName()));
      }
    }
    Path broker = config.resolve("broker-" + setup.brokerKind() + ".xml");
    if (!Files.exists(broker)) {
      Files.copy(EXAMPLES.resolve(broker.getFileName()), broker);
    }
    for (String shared : List.of("lib", "artemis-rar")) {
      Files.createSymbolicLink(config.resolve(shared), template.resolve(shared).toAbsolutePath());
    }
    setup.application().deployTo(config);
    Files.writeString(
        config.resolve("bootstrap.properties"),
        "justonce.http.kind="
            + setup.httpKind()
            + "\njustonce.db.kind="
            + setup.databaseKind()
            + "\njustonce.broker.kind="
            + setup.brokerKind());
    String options = Files.readString(config.resolve("jvm.options")).replaceAll("-Xmx\\S+", "");
    Files.writeString(
        config.resolve("jvm.options"),
        options.strip() + "\n" + String.join("\n", setup.jvm()) + "\n");
  }

  @Override
  public void hotDeploy(Path war) {
    try {
      Path applications = Files.createDirectories(config().resolve("dropins"));
      Path unfinished = Files.copy(war, root.resolve(war.getFileName()));
      Files.move(
          unfinished, applications.resolve(war.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives a running server more elements of configuration, in place of those given before. */
  void configure(String elements) {
    try {
      Path overrides = Files.createDirectories(config().resolve("configDropins/overrides"));
      Path unfinished = Files.writeString(root.resolve(MORE), "<server>" + elements + "</server>");
      Files.move(unfinished, overrides.resolve(MORE), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Puts another build in the place of the application. */
  void replaceApplication(TestedApplication application, Path war) {
    try {
      Path apps = config().resolve("apps");
      Files.copy(war, apps.resolve(application.fileName()), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path firstStart() {
    return ofTests().resolve("first-start");
  }

  /**
   * Leaves what this ended server has worked out, as the state of its bundles, the annotations of
   * its application and its keys, to those that are laid down after it. Without that they start
   * slower and do the same.
   */
  void leaveFirstStart() {
    Path unfinished = ofTests().resolve("first-start-unfinished");
    Folders.delete(unfinished);
    Folders.delete(firstStart());
    try {
      Files.createDirectories(unfinished);
      for (String part : OF_FIRST_START) {
        Files.move(ofServer().resolve(part), unfinished.resolve(part));
      }
      Files.move(unfinished, firstStart(), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Times stay: they tell the server whether what it has worked out is still true. */
  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Path target = to.resolve(from.relativize(path));
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else {
          Files.copy(path, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
  }

  @Override
  public List<String> command() {
    return List.of(installation().resolve("bin/server").toString(), "run", server);
  }

  @Override
  public Map<String, String> environment() {
    return Map.of(
        "WLP_USER_DIR",
        user().toString(),
        "WLP_OUTPUT_DIR",
        output().toString(),
        "JUSTONCE_DATA_DIR",
        data().toString());
  }

  @Override
  public String startFailureText() {
    return "CWWKZ0002E";
  }

  @Override
  public List<String> warningsAndErrors() throws IOException {
    String log = Files.exists(serverLog()) ? Files.readString(serverLog()) : "";
    try (Stream<Path> files = Files.exists(failures()) ? Files.list(failures()) : Stream.empty()) {
      return Stream.concat(
              COMPLAINT.matcher(log).results().map(MatchResult::group), files.map(Path::toString))
          .toList();
    }
  }

  Path user() {
    return root.resolve("usr");
  }

  private Path config() {
    return user().resolve("servers").resolve(server);
  }

  Path output() {
    return root.resolve("output");
  }

  Path data() {
    return root.resolve("data");
  }

  @Override
  public Path consoleLog() {
    return root.resolve("console.log");
  }

  @Override
  public Path serverLog() {
    return logs().resolve("messages.log");
  }

  /** Where the server notes its first failures, each in a file. */
  Path failures() {
    return logs().resolve("ffdc");
  }

  private Path logs() {
    return ofServer().resolve("logs");
  }

  private Path ofServer() {
    return output().resolve(server);
  }
}
