package org.justonce.it.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The project's Maven wrapper, with the settings and the repository of the build that runs. */
public final class Maven {

  /** Without the optimizing compiler, which would take CPU time from other tests. */
  public static final String QUICK_JVM = "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m";

  /** The serial collector takes less CPU time than G1. It replaces one that MAVEN_OPTS names. */
  private static final String OPTIONS =
      QUICK_JVM + " -XX:-UseG1GC -XX:-UseParallelGC -XX:+UseSerialGC -Xmn400m";

  private Maven() {}

  /** The command in the project's folder, or a copy of it; all that it says goes to the log. */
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
}
