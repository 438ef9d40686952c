package org.justonce.it.rig;

import com.fasterxml.uuid.Generators;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.example.tickets.TicketsApplication;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application that has nothing of this one but the library. */
public final class TicketsArchive {

  public static final String TICKETS = "/tickets/box-office/tickets";

  private static final Path SOURCE = Path.of("src/test/resources/tickets");

  private TicketsArchive() {}

  /** The tables of the library, and the application's own. */
  public static String ddl() {
    try {
      return Files.readString(Path.of("sql/library/postgresql-keys.sql"))
          + Files.readString(Path.of("sql/library/postgresql-messages.sql"))
          + """
          CREATE TABLE ticket (id VARCHAR(36) PRIMARY KEY, holder VARCHAR(64), shipment_key VARCHAR(64));
          CREATE TABLE refund (id VARCHAR(36) PRIMARY KEY, ticket_id VARCHAR(36) NOT NULL)""";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the archive below the test servers' folder. */
  public static TestedApplication write(String name, Class<?>... more) {
    try {
      Path war = Files.createDirectories(ServerFolder.ofTests()).resolve(name + ".war");
      ShrinkWrap.create(WebArchive.class, "tickets.war")
          .addPackage(TicketsApplication.class.getPackage())
          .addClasses(more)
          .addAsResource(SOURCE.resolve("persistence.xml").toFile(), "META-INF/persistence.xml")
          .addAsResource(
              SOURCE.resolve("microprofile-config.properties").toFile(),
              "META-INF/microprofile-config.properties")
          .setWebXML(SOURCE.resolve("web.xml").toFile())
          .addAsLibraries(BuildOutput.libraryFile("justonce-layers.jar").toFile())
          .addAsLibraries(jarOf(Caffeine.class), jarOf(Generators.class))
          .as(ZipExporter.class)
          .exportTo(war.toFile(), true);
      return TestedApplication.configuredBy(
          SOURCE.resolve("server"), war, "tickets.war", TICKETS + "/weather");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static File jarOf(Class<?> type) {
    try {
      return new File(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
