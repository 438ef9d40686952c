package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What the build has made for the tests. They run in the project's folder. */
public final class BuildOutput {

  private static final Path FOLDER = Path.of("target").toAbsolutePath();

  private BuildOutput() {}

  /** The installation of Open Liberty. */
  public static Path liberty() {
    return existing(FOLDER.resolve("liberty/wlp"));
  }

  /** The product's archive as it is shipped. */
  public static Path archive() {
    return existing(FOLDER.resolve("justonce.war"));
  }

  /** The one file that runs. */
  public static Path serverJar() {
    Path jar = FOLDER.resolve("justonce-server.jar");
    if (!Files.exists(jar)) {
      throw new IllegalStateException(jar + " is missing: add -Pserver to the command");
    }
    return jar;
  }

  /** The library of the layers. */
  public static Path library() {
    return existing(FOLDER.resolve("justonce-sdk.jar"));
  }

  /** A file of the libraries with coordinates of their own, as {@code justonce-layers.pom}. */
  public static Path ofLibraries(String name) {
    return existing(FOLDER.resolve(name));
  }

  /** What sets other servers up. */
  static Path servers() {
    return serverJar().resolveSibling("servers");
  }

  /** The distribution of another server. */
  static Path distribution(String name) {
    fetched(name);
    return onlyOneIn(name);
  }

  /** What the build fetches only when it is told to. */
  public static Path fetched(String name) {
    Path folder = FOLDER.resolve(name);
    if (!Files.exists(folder)) {
      throw new IllegalStateException(folder + " is missing: add -Pproof to the command");
    }
    return folder;
  }

  /** The distribution of Artemis. */
  static Path artemis() {
    return onlyOneIn("artemis");
  }

  /** The program that makes clients, with all that it needs. */
  public static Path openApiGenerator() {
    return existing(FOLDER.resolve("openapi-generator/openapi-generator-cli.jar"));
  }

  /** The compiler of TypeScript. */
  public static Path typeScript() {
    return onlyOneIn("typescript/META-INF/resources/webjars/typescript");
  }

  /** What is in a folder that has the version in its only name. */
  private static Path onlyOneIn(String folder) {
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
