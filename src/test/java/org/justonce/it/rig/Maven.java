package org.justonce.it.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.fixture.ProcessEnd;

/** Runs the project's Maven wrapper with the current build's settings and local repository. */
public final class Maven {

  /** JVM options that turn off the optimizing compiler, which would take CPU from other tests. */
  public static final String FAST_JVM_OPTIONS =
      "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m";

  /** Selects the serial collector, overriding MAVEN_OPTS, because it needs less CPU than G1. */
  private static final String OPTIONS =
      FAST_JVM_OPTIONS + " -XX:-UseG1GC -XX:-UseParallelGC -XX:+UseSerialGC -Xmn400m";

  private Maven() {}

  /** Prepares a Maven command in the given project folder. Its output goes to the log. */
  public static ProcessBuilder command(Path project, Path log, String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "./mvnw", "-B", "-ntp")
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    List<String> command = builder.command();
    Optional.ofNullable(System.getProperty("it.maven.settings"))
        .filter(file -> Files.isRegularFile(Path.of(file)))
        .ifPresent(file -> command.addAll(List.of("--settings", file)));
    Optional.ofNullable(System.getProperty("localRepository"))
        .ifPresent(folder -> command.add("-Dmaven.repo.local=" + folder));
    command.addAll(List.of(arguments));
    builder.environment().remove("MAVEN_PROJECTBASEDIR");
    builder.environment().merge("MAVEN_OPTS", OPTIONS, (given, own) -> given + " " + own);
    return builder;
  }

  /** Copies these files and folders of the project, with its pom and its wrapper. */
  public static void copyProject(Path copy, String... parts) throws IOException {
    for (String part :
        Stream.concat(Stream.of("pom.xml", "mvnw", ".mvn"), Stream.of(parts)).toList()) {
      try (Stream<Path> files = Files.walk(Path.of(part))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.createDirectories(copy.resolve(file).getParent());
          Files.copy(file, copy.resolve(file));
        }
      }
    }
  }

  /** Runs any command, not only Maven, to its end and returns its exit status. */
  public static int run(ProcessBuilder command) throws IOException {
    Process process = command.start();
    ProcessEnd.await(process);
    return process.exitValue();
  }
}
