package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The paths of the build results that tests use. Tests run in the project's folder. */
public final class BuildOutput {

  private static final Path FOLDER = Path.of("target").toAbsolutePath();

  private BuildOutput() {}

  public static Path libertyHome() {
    return existing(FOLDER.resolve("liberty/wlp"));
  }

  public static Path productWar() {
    return existing(FOLDER.resolve("justonce.war"));
  }

  /** The executable jar that contains the server and the application. */
  public static Path serverJar() {
    Path jar = FOLDER.resolve("justonce-server.jar");
    if (!Files.exists(jar)) {
      throw new IllegalStateException(jar + " is missing: add -Pserver to the command");
    }
    return jar;
  }

  /** A file of a separately published library, such as {@code justonce-layers.pom}. */
  public static Path libraryFile(String name) {
    return existing(FOLDER.resolve(name));
  }

  /** The folder with the scripts and libraries for WildFly and Payara. */
  static Path serverSetupFolder() {
    return serverJar().resolveSibling("servers");
  }

  /** The distribution of an application server other than Open Liberty. */
  static Path distribution(String name) {
    downloadFolder(name);
    return onlyEntryOf(name);
  }

  static Path payaraMicroJar() {
    return downloadFolder("payara-micro").resolve("payara-micro.jar");
  }

  /** A folder that the build downloads only in a profile such as {@code -Pproof}. */
  public static Path downloadFolder(String name) {
    Path folder = FOLDER.resolve(name);
    if (!Files.exists(folder)) {
      throw new IllegalStateException(folder + " is missing: add -Pproof to the command");
    }
    return folder;
  }

  public static Path artemisHome() {
    return onlyEntryOf("artemis");
  }

  public static Path openApiGenerator() {
    return existing(FOLDER.resolve("openapi-generator/openapi-generator-cli.jar"));
  }

  public static Path typeScript() {
    return onlyEntryOf("typescript/META-INF/resources/webjars/typescript");
  }

  /** The folder's only entry, whose name contains a version and so is not known here. */
  private static Path onlyEntryOf(String folder) {
    try (Stream<Path> versions = Files.list(existing(FOLDER.resolve(folder)))) {
      return versions.filter(path -> !path.endsWith("META-INF")).findFirst().orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path existing(Path path) {
    if (!Files.exists(path)) {
      throw new IllegalStateException(
          path
              + " is missing: run ./mvnw pre-integration-test -Dunit.skip in the project's folder first");
    }
    return path;
  }
}
