package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.OwnServers;

/** Tests that the server jar shares its classes with later starts, and prints nothing about it. */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
class ClassArchiveIT {

  private static final String SHARED_CLASS = "org.jboss.weld.Container source: shared objects file";

  @TempDir private Path folder;

  @Test
  void aRestartLoadsClassesFromTheArchiveAndDoesWithoutADamagedOne() throws Exception {
    assertThat(startAndListLoadedClasses()).doesNotContain(SHARED_CLASS);
    assertThat(startAndListLoadedClasses()).contains(SHARED_CLASS);

    damageTheArchive();
    assertThat(startAndListLoadedClasses()).doesNotContain(SHARED_CLASS);
  }

  private String startAndListLoadedClasses() throws Exception {
    Path loadedClasses = folder.resolve("loaded.txt");
    Map<String, String> variables =
        Map.of(
            "JUSTONCE_BOOTSTRAP_OPS_KEY",
            ServerJarIT.OPERATOR_KEY,
            "JUSTONCE_DATA_DIR",
            "my data",
            "JVM_ARGS",
            "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=" + loadedClasses + "::filecount=0");
    try (PackagedServer server = new PackagedServer(folder, variables)) {
      server.awaitReady();
      server.awaitClassArchive();
      assertThat(server.call("none", "GET", "/health/ready", "").statusCode()).isEqualTo(200);
      assertThat(server.outputLines())
          .allMatch(line -> line.matches("Justonce (\\S+ is starting|is ready at .*)"));
    }
    return Files.readString(loadedClasses);
  }

  private void damageTheArchive() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("my data/wlp/class-archive"))) {
      Path archive = files.filter(file -> file.toString().endsWith(".jsa")).findAny().orElseThrow();
      try (RandomAccessFile bytes = new RandomAccessFile(archive.toFile(), "rw")) {
        bytes.seek(bytes.length() / 4);
        bytes.write(new byte[1 << 20]);
      }
    }
  }
}
