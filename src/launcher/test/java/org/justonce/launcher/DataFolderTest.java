package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the launcher unpacks Open Liberty ({@code wlp}) into the data folder. */
class DataFolderTest {

  @TempDir private Path root;

  private void unpack(String... entries) throws IOException, StartFailure {
    Path jar = root.resolve("server.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
      }
    }
    try (DataFolder folder =
        DataFolder.open(StartCheckTest.settings("data.dir", root.toString()))) {
      folder.unpack(jar);
    }
  }

  @Test
  void anotherReleaseReplacesTheServerAndNothingElse() throws Exception {
    unpack("wlp/old.jar");
    Path workArea = Files.createFile(root.resolve("wlp/workarea"));
    Path data = Files.createFile(root.resolve("derby"));
    unpack("wlp/old.jar");
    assertThat(workArea).exists();

    unpack("wlp/new.jar", "other.class");

    assertThat(List.of(root.resolve("wlp/new.jar"), data)).allMatch(Files::exists);
    assertThat(List.of(root.resolve("wlp/old.jar"), root.resolve("other.class"), workArea))
        .noneMatch(Files::exists);
  }

  @Test
  void aForeignOpenLibertyInstallationIsNotDeleted() throws IOException {
    Path foreignFolder = Files.createDirectories(root.resolve("wlp/usr"));
    assertThatThrownBy(() -> unpack("wlp/new.jar")).isInstanceOf(StartFailure.class);
    assertThat(foreignFolder).exists();
  }

  @Test
  void theOperatorsConfigurationAppliesUntilItIsDeleted() throws Exception {
    Path operatorFile =
        Files.writeString(
            Files.createDirectory(root.resolve("config")).resolve("proxy.xml"), "<server/>");
    Path deployedCopy = root.resolve("wlp/usr/servers/justonce/configDropins/overrides/proxy.xml");
    unpack("wlp/a.jar");
    assertThat(deployedCopy).hasContent("<server/>");

    Files.delete(operatorFile);
    unpack("wlp/a.jar");
    assertThat(deployedCopy).doesNotExist();
  }

  @Test
  void eachStartRestrictsTheServerFolderToItsOwner() throws Exception {
    unpack("wlp/a.jar");
    Files.setPosixFilePermissions(
        root.resolve("wlp"), PosixFilePermissions.fromString("rwxr-xr-x"));

    unpack("wlp/a.jar");

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("wlp"))))
        .isEqualTo("rwx------");
  }

  @Test
  void onlyTheOwnerAndGroupMayReadTheEmbeddedDatabase() throws Exception {
    unpack("wlp/a.jar");
    Path derby =
        Files.setPosixFilePermissions(
            Files.createDirectory(root.resolve("derby")),
            PosixFilePermissions.fromString("rwxr-xr-x"));

    try (DataFolder folder =
        DataFolder.open(StartCheckTest.settings("data.dir", root.toString()))) {
      folder.restrictStorePermissions();
    }

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(derby)))
        .isEqualTo("rwxr-x---");
  }
}
