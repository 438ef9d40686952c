package org.justonce.it.library;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.example.notes.WriterFilter;
import org.example.stock.Item;
import org.example.stock.jms.Mail;
import org.example.stock.jms.Parcels;
import org.example.stock.jms.Scan;
import org.example.stock.jms.Scans;
import org.example.stock.jms.Tracking;
import org.example.stock.odd.DeclaredListener;
import org.example.stock.odd.DeclaredWarehouse;
import org.example.stock.odd.ListingApplication;
import org.example.stock.web.Clerk;
import org.example.stock.web.EjbResource;
import org.example.stock.web.StockApplication;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerKind;

/** Packages the stock-keeping example and the Justonce library in different EAR and WAR layouts. */
final class StockArchive {

  static final Path SOURCE = Path.of("src/test/resources/stock");

  static final String TABLES_DDL =
      """
      CREATE TABLE item (id BIGSERIAL PRIMARY KEY, version INTEGER, shelf VARCHAR(36),
        name VARCHAR(64), secret VARCHAR(64), UNIQUE (shelf, name))""";

  private static final String SETTINGS_FILE = "META-INF/microprofile-config.properties";
  private static final String TOPIC_SETTING = "justonce.outbox.topic=events";

  enum EarLayout {
    /** The library is in {@code lib}, and the persistence unit is in the EJB jar. */
    USUAL,
    /** Like {@link #USUAL}, but the descriptors turn annotation scanning off. */
    METADATA_COMPLETE,
    /** The library is an EJB module. */
    LIBRARY_AS_MODULE,
    /** Like {@link #USUAL}, with a second persistence unit. */
    TWO_UNITS,
    /** Like {@link #USUAL}, with a second WAR at {@code /second}. */
    TWO_WARS,
    /** Like {@link #USUAL}, without the WAR. */
    LISTENERS_ONLY
  }

  private StockArchive() {}

  /** Writes an EAR whose WAR has the context root {@code /stock}. */
  static Path ear(EarLayout layout, ServerKind server) throws IOException {
    boolean twoUnits = layout == EarLayout.TWO_UNITS;
    JavaArchive beans =
        ShrinkWrap.create(JavaArchive.class, "stock-ejb.jar")
            .addPackages(false, Item.class.getPackage(), Mail.class.getPackage());
    WebArchive web =
        ShrinkWrap.create(WebArchive.class, "stock-web.war")
            .addPackage(Clerk.class.getPackage())
            .addClass(WriterFilter.Writer.class);
    JavaArchive settings =
        ShrinkWrap.create(JavaArchive.class, "stock-settings.jar")
            .add(
                settings(layout.name(), TOPIC_SETTING, twoUnits ? "justonce.db.unit=stock" : ""),
                SETTINGS_FILE);
    EnterpriseArchive ear =
        ShrinkWrap.create(EnterpriseArchive.class)
            .addAsLibraries(LibraryPom.of("justonce-layers").dependencies().toArray(File[]::new));
    String application = readResource("application.xml");
    if (server == ServerKind.WILDFLY) {
      application = application.replace("jms/stock", "java:/JmsXA");
    }
    if (layout == EarLayout.METADATA_COMPLETE) {
      beans.addClasses(DeclaredWarehouse.class, DeclaredListener.class);
      beans.addAsManifestResource(new StringAsset(readResource("ejb-jar.xml")), "ejb-jar.xml");
      makeMetadataComplete(web, server, readResource("listener.xml"));
    }
    if (layout == EarLayout.LIBRARY_AS_MODULE) {
      ear.addAsModule(NotesArchive.libraryJar());
      application =
          application.replaceFirst("<module>", "<module><ejb>justonce-layers.jar</ejb></module>$0");
    } else {
      ear.addAsLibrary(NotesArchive.libraryJar());
    }
    String units = readResource(twoUnits ? "persistence-of-two.xml" : "persistence.xml");
    beans.addAsManifestResource(new StringAsset(units), "persistence.xml");
    ear.addAsModule(beans).addAsLibrary(settings);
    if (layout == EarLayout.TWO_WARS) {
      ear.addAsModule(ShrinkWrap.create(WebArchive.class, "second.war").merge(web));
      String module =
          "<web><web-uri>second.war</web-uri><context-root>/second</context-root></web>";
      application = application.replaceFirst("<module>", "<module>" + module + "</module>$0");
    }
    if (layout == EarLayout.LISTENERS_ONLY) {
      application = application.replaceFirst("<module><web>.*", "");
    } else {
      ear.addAsModule(web);
    }
    return export(ear.setApplicationXML(new StringAsset(application)), "stock.ear");
  }

  /** Returns the example as a single WAR, without its JMS listeners. */
  static WebArchive war(String name, String... settings) throws IOException {
    return ShrinkWrap.create(WebArchive.class, name + ".war")
        .merge(NotesArchive.withLibrary())
        .addPackages(false, Item.class.getPackage(), Clerk.class.getPackage())
        .addClasses(
            WriterFilter.Writer.class,
            Mail.class,
            Parcels.class,
            Scan.class,
            Scans.class,
            Tracking.class)
        .addAsResource(new StringAsset(readResource("persistence.xml")), "META-INF/persistence.xml")
        .addAsResource(settings(name, settings), SETTINGS_FILE);
  }

  /** Replaces {@link StockApplication} with another JAX-RS application class. */
  static WebArchive withApplication(Class<?> application, WebArchive war) {
    return war.deleteClass(StockApplication.class).addClass(application);
  }

  /** Adds a metadata-complete web.xml, and the explicit JAX-RS class list that it requires. */
  static WebArchive makeMetadataComplete(WebArchive war, ServerKind server, String extras) {
    String dispatcher =
        server == ServerKind.WILDFLY
            ? "<servlet-class>org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher</servlet-class>"
            : "";
    String servlet =
        """
        <servlet><servlet-name>%1$s</servlet-name>%2$s
          <init-param><param-name>jakarta.ws.rs.Application</param-name><param-value>%1$s</param-value></init-param>
          <init-param><param-name>resteasy.servlet.mapping.prefix</param-name><param-value>/api</param-value></init-param>
        </servlet>
        <servlet-mapping><servlet-name>%1$s</servlet-name><url-pattern>/api/*</url-pattern></servlet-mapping>"""
            .formatted(ListingApplication.class.getName(), dispatcher);
    // @Stateless is not read here, so its operations would have no transaction.
    war.deleteClass(EjbResource.class);
    return withApplication(ListingApplication.class, war).setWebXML(webXml(true, servlet + extras));
  }

  static StringAsset webXml(boolean metadataComplete, String elements) {
    return new StringAsset(
        """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0" metadata-complete="%s">
        %s</web-app>"""
            .formatted(metadataComplete, elements));
  }

  private static StringAsset settings(String layout, String... extras) {
    return new StringAsset("stock.layout=" + layout + "\n" + String.join("\n", extras));
  }

  static String readResource(String file) throws IOException {
    return Files.readString(SOURCE.resolve(file));
  }

  static Path export(Archive<?> archive) throws IOException {
    return export(archive, archive.getName());
  }

  static Path export(Archive<?> archive, String name) throws IOException {
    Path folder = ServerFolder.ofTests().resolve("stock-" + UUID.randomUUID());
    Path file = Files.createDirectories(folder).resolve(name);
    archive.as(ZipExporter.class).exportTo(file.toFile(), true);
    return file;
  }
}
