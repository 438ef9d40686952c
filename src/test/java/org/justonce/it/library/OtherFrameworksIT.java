package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.OwnServers;

/**
 * Tests that Spring Boot and Quarkus applications, in which {@code @Idempotent} cannot work, fail
 * at startup or build time instead of running unprotected.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class OtherFrameworksIT {

  @TempDir private Path folder;

  private int runMaven(String framework, String... arguments) throws IOException {
    Maven.copyProject(folder, "src/test/resources/" + framework);
    List<String> all =
        new ArrayList<>(List.of("-f", "src/test/resources/" + framework + "/pom.xml"));
    all.addAll(List.of(arguments));
    return Maven.run(Maven.command(folder, log(), all.toArray(String[]::new)));
  }

  private Path log() {
    return folder.resolve("output.log");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void springBootFailsToStartAndTheLogSuggestsTheGateway(boolean lazyInit) throws IOException {
    Path jars = folder.resolve("jars.txt");
    int mavenStatus =
        runMaven(
            "spring",
            "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
            "-Dmdep.outputFile=" + jars);
    assertThat(mavenStatus).as(Files.readString(log())).isZero();
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String classPath =
        String.join(
            File.pathSeparator,
            classes.toString(),
            NotesArchive.libraryJar().toString(),
            Files.readString(jars));
    String shop = "src/test/resources/spring/Shop.java";
    assertThat(runJdkTool("javac", "-cp", classPath, "-d", classes.toString(), shop)).isZero();

    int status =
        runJdkTool(
            "java",
            "-cp",
            classPath,
            "shop.Shop",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.lazy-initialization=" + lazyInit);

    assertThat(log()).content().contains("Justonce cannot start", "the Justonce gateway");
    assertThat(status).isNotZero();
  }

  @Test
  void quarkusDoesNotBuild() throws IOException {
    int status = runMaven("quarkus", "package", "-Dlayers=" + NotesArchive.libraryJar());

    assertThat(log()).content().contains("Unsatisfied dependency for type org.justonce.");
    assertThat(status).isNotZero();
  }

  private int runJdkTool(String program, String... arguments) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", program).toString());
    command.command().addAll(List.of(arguments));
    return Maven.run(command.redirectErrorStream(true).redirectOutput(log().toFile()));
  }
}
