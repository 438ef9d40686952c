package org.justonce.it.library;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.ZipFile;
import org.example.notes.NotesApplication;
import org.example.notes.StampResource;
import org.example.notes.Stamps;
import org.example.notes.listing.ForgetfulApplication;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TicketsArchive;
import org.slf4j.LoggerFactory;

/** Builds WARs of the note-taking example with only the Justonce library and its dependencies. */
final class NotesArchive {

  static final Path SOURCE = Path.of("src/test/resources/notes");

  static final String TABLE_DDL =
      "CREATE TABLE note (id VARCHAR(36) PRIMARY KEY, text VARCHAR(64), written BIGINT)";

  private NotesArchive() {}

  static File libraryJar() {
    return BuildOutput.libraryFile("justonce-layers.jar").toFile();
  }

  /** Returns the PostgreSQL DDL of the tables for idempotency ("keys") or JMS ("messages"). */
  static String ddl(String tableGroup) throws IOException {
    try (ZipFile jar = new ZipFile(libraryJar())) {
      String name = "META-INF/justonce/postgresql-" + tableGroup + ".sql";
      return new String(
          jar.getInputStream(jar.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Writes an archive that has the library and no persistence unit. */
  static Path withoutPersistenceUnit(ServerKind server) throws IOException {
    return export(withLibrary().addClass(NotesApplication.class), server, "unitless");
  }

  /** Writes a WAR on the {@code notes} database whose class list omits library providers. */
  static Path withMissingProviders(ServerKind server) throws IOException {
    WebArchive archive =
        withLibrary()
            .addPackages(
                false, Filters.exclude(NotesApplication.class), NotesApplication.class.getPackage())
            .addClass(ForgetfulApplication.class)
            .addAsResource(SOURCE.resolve("persistence.xml").toFile(), "META-INF/persistence.xml");
    return export(archive, server, "forgetful");
  }

  /**
   * Writes a WAR of the example.
   *
   * @param name the name of the WAR and of its data source
   * @param persistenceXml the file to use as persistence.xml
   */
  static Path write(ServerKind server, String name, String persistenceXml, Class<?>... extraClasses)
      throws IOException {
    String persistence =
        Files.readString(SOURCE.resolve(persistenceXml)).replace("jdbc/notes", "jdbc/" + name);
    WebArchive archive =
        withLibrary()
            .addPackage(NotesApplication.class.getPackage())
            .addClasses(extraClasses)
            .addAsResource(new StringAsset(persistence), "META-INF/persistence.xml");
    if (server == ServerKind.PAYARA) {
      // Jersey mistakes an interface with @Path for a second resource
      archive.deleteClasses(Stamps.class, StampResource.class);
      // Like justonce.war. Payara clears the SLF4J that a WAR sees, which must not be the
      // adapter's.
      archive
          .addAsLibrary(TicketsArchive.jarOf(LoggerFactory.class))
          .addAsWebInfResource(
              new StringAsset("<payara-web-app><class-loader delegate='false'/></payara-web-app>"),
              "payara-web.xml");
    }
    return export(archive, server, name);
  }

  static WebArchive withLibrary() {
    return ShrinkWrap.create(WebArchive.class)
        .addAsLibraries(libraryJar())
        .addAsLibraries(LibraryPom.of("justonce-layers").dependencies().toArray(File[]::new));
  }

  private static Path export(WebArchive archive, ServerKind server, String name)
      throws IOException {
    Path war =
        Files.createDirectories(
                ServerFolder.ofTests().resolve("notes-for-" + server + "-" + UUID.randomUUID()))
            .resolve(name + ".war");
    archive.as(ZipExporter.class).exportTo(war.toFile(), true);
    return war;
  }
}
