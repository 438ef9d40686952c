package org.justonce.it;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;
import org.example.notes.NotesApplication;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application that has {@code justonce-layers}, what its pom asks for, and nothing else. */
final class NotesArchive {

  static final Path SOURCE = Path.of("src/test/resources/notes");

  static final String OWN_TABLE =
      "CREATE TABLE note (id VARCHAR(36) PRIMARY KEY, text VARCHAR(64), written BIGINT)";

  private NotesArchive() {}

  private static File library() {
    return BuildOutput.ofLibraries("justonce-layers.jar").toFile();
  }

  /** The jar's DDL for {@code keys} or {@code messages}. */
  static String ddl(String part) throws IOException {
    try (ZipFile jar = new ZipFile(library())) {
      String name = "META-INF/justonce/postgresql-" + part + ".sql";
      return new String(
          jar.getInputStream(jar.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * Writes an archive.
   *
   * @param name of the archive and of its data source
   * @param unit the file that becomes its persistence.xml
   */
  static Path write(ServerKind server, String name, String unit, Class<?>... more)
      throws IOException {
    Path war =
        Files.createDirectories(ServerFolder.ofTests().resolve("notes-for-" + server))
            .resolve(name + ".war");
    String persistence =
        Files.readString(SOURCE.resolve(unit)).replace("jdbc/notes", "jdbc/" + name);
    ShrinkWrap.create(WebArchive.class)
        .addPackage(NotesApplication.class.getPackage())
        .addClasses(more)
        .addAsResource(new StringAsset(persistence), "META-INF/persistence.xml")
        .addAsLibraries(library())
        .addAsLibraries(LibraryPom.of("justonce-layers").dependencies().toArray(File[]::new))
        .as(ZipExporter.class)
        .exportTo(war.toFile(), true);
    return war;
  }
}
