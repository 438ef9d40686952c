package org.justonce.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the launcher archives the server's classes, and when it uses the archive. */
@Tag("landing")
class ClassArchiveTest {

  private static final String LISTING_OPTION = "-XX:DumpLoadedClassList=";
  private static final String SHARING_OPTION = "-XX:SharedArchiveFile=";

  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private Path folder;
  private Path serverJar;

  @BeforeEach
  void createServerJar(@TempDir Path home) throws IOException {
    folder = home.resolve("class archive");
    serverJar = home.resolve("server.jar");
    new JarOutputStream(Files.newOutputStream(serverJar), new Manifest()).close();
  }

  private ClassArchive archive() throws IOException {
    return new ClassArchive(folder, serverJar);
  }

  private String optionOfNextStart() throws IOException {
    return archive().prepareStart().get(0);
  }

  private void runServerThatLists(String classList) throws IOException {
    Files.writeString(Path.of(optionOfNextStart().replace(LISTING_OPTION, "")), classList);
    archive().writeIfMissing(new PrintStream(errors, true, UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx2g -javaagent:apm.jar, 4096, 2048, true",
    "-Xmx2g, 1792, 2048, false",
    "-Xmx2g, 4096, 500, false",
    "-Xmx2g -Xshare:auto, 4096, 2048, false",
    "-XX:SharedArchiveFile=own.jsa, 4096, 2048, false",
    "-XX:ArchiveClassesAtExit=own.jsa, 4096, 2048, false",
    "-XX:AOTCache=own.aot, 4096, 2048, false"
  })
  void anArchiveIsWrittenOnlyWithRoomForItAndWithoutTheOperatorsOwnSharing(
      String options, long memoryMiB, long freeDiskMiB, boolean isWritten) throws IOException {
    assertThat(archive().isUsable(options, () -> memoryMiB << 20, freeDiskMiB << 20))
        .isEqualTo(isWritten);
  }

  @Test
  void anArchiveServesLaterStartsUntilTheServerChanges() throws IOException {
    runServerThatLists(
        """
        java/lang/Object id: 0
        shop/Form id: 1 super: 0 source: /apps/justonce.war
        shop/Page id: 2 super: 1 source: /apps/justonce.war
        shop/Entity id: 3 super: 0 interfaces: 1 source: /apps/WEB-INF/lib/justonce-layers-2.0.0.jar
        java/lang/String id:""");

    String option = optionOfNextStart();
    assertThat(option).startsWith(SHARING_OPTION);
    Path file = Path.of(option.replace(SHARING_OPTION, ""));
    assertThat(file).isNotEmptyFile();
    assertThat(archive().isUsable("", () -> 0, 0)).as("reading it takes no room").isTrue();

    Files.setLastModifiedTime(serverJar, FileTime.fromMillis(0));
    assertThat(optionOfNextStart()).startsWith(LISTING_OPTION);
    assertThat(file).doesNotExist();
  }

  @Test
  void aFailureLeavesItsReasonAndNoArchive() throws IOException {
    runServerThatLists("shop/Page id: 2 super: 1 source: /lib/missing.jar\n");

    assertThat(errors.toString(UTF_8)).contains(folder.resolve("dump.log").toString());
    assertThat(folder.resolve("dump.log")).content().contains("class list format error");
    assertThat(optionOfNextStart()).startsWith(LISTING_OPTION);
  }
}
