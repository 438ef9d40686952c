package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.archive.LateEnd;
import org.justonce.it.archive.PauseFilter;
import org.justonce.it.archive.campaign.KillPoint;
import org.justonce.it.archive.campaign.MessageKillPoints;
import org.justonce.it.archive.jobs.JobRecorder;
import org.justonce.it.archive.jobs.JobsResource;
import org.justonce.messaging.deadletter.PausedRedrive;
import org.justonce.messaging.outbox.RelayKillPoints;
import org.justonce.refund.RefundKillPoints;

/**
 * The product's archive with test-only classes and products added; nothing in it is replaced but by
 * {@link PausedRedrive}, which does the same.
 */
public final class TestArchive {

  /** How many products {@code sku-000}, {@code sku-001}, … there are, 100 minor units each. */
  public static final int PRODUCTS = 100;

  private static final String JOBS =
      "CREATE TABLE test_job (id VARCHAR(36) NOT NULL PRIMARY KEY, job VARCHAR(255) NOT NULL);";

  private static final String BEANS =
      """
      <beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="annotated"/>
      """;

  private static final String FACES =
      """
      <faces-config xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
        <lifecycle><phase-listener>%s</phase-listener></lifecycle>
      </faces-config>
      """
          .formatted(LateEnd.class.getName());

  private TestArchive() {}

  /** The archive as it is shipped. */
  public static Path product() {
    return BuildOutput.productWar();
  }

  /** Writes the test archive. */
  static Path write(Path file) {
    return write(file, PauseFilter.class.getPackage());
  }

  /** Writes the test archive with one more package. */
  public static Path writeWith(String fileName, Package more) {
    return write(ServerFolder.ofTests().resolve(fileName), PauseFilter.class.getPackage(), more);
  }

  /** Writes the test archive with {@link JobsResource}. */
  public static Path writeWithJobs() {
    String binding =
        """
        <assembly-descriptor><interceptor-binding><ejb-name>PeriodicWork</ejb-name>
        <interceptor-class>%s</interceptor-class></interceptor-binding></assembly-descriptor></ejb-jar>"""
            .formatted(JobRecorder.class.getName());
    WebArchive archive =
        archive(product(), PauseFilter.class.getPackage(), JobsResource.class.getPackage());
    try (InputStream beans = archive.delete("WEB-INF/ejb-jar.xml").getAsset().openStream()) {
      String bound = new String(beans.readAllBytes(), UTF_8).replace("</ejb-jar>", binding);
      archive.addAsWebInfResource(new StringAsset(bound), "ejb-jar.xml");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return export(archive, ServerFolder.ofTests().resolve("justonce-with-jobs.war"));
  }

  /**
   * Writes the test archive for servers that can be told to end at any {@link KillPoint}.
   *
   * @param more classes in it
   */
  public static Path writeForCampaign(String fileName, Collection<Class<?>> more) {
    WebArchive archive = forCampaign(product()).addClass(RefundKillPoints.class);
    more.forEach(archive::addClass);
    return export(archive, ServerFolder.ofTests().resolve(fileName));
  }

  /**
   * The same of a release.
   *
   * @param product which the release is made of
   */
  public static Path writeForCampaign(Release release, Path product) {
    // These three reach into the library, whose internal types differ between releases.
    WebArchive archive =
        forCampaign(product)
            .deleteClasses(MessageKillPoints.class, PausedRedrive.class, RelayKillPoints.class);
    release.classes().forEach(archive::addClass);
    release
        .migrations()
        .forEach(
            (name, sql) -> archive.addAsResource(new StringAsset(sql), "sql/migration/" + name));
    return export(
        archive, ServerFolder.ofTests().resolve("justonce-" + release.version() + ".war"));
  }

  /** Writes the archive as it is shipped, with more migrations by their files' names. */
  public static Path writeWithMigrations(String fileName, Map<String, String> migrations) {
    WebArchive archive = ShrinkWrap.createFromZipFile(WebArchive.class, product().toFile());
    migrations.forEach(
        (name, sql) -> archive.addAsResource(new StringAsset(sql), "sql/migration/" + name));
    return export(archive, ServerFolder.ofTests().resolve(fileName));
  }

  private static WebArchive forCampaign(Path product) {
    return archive(product, PauseFilter.class.getPackage(), KillPoint.class.getPackage())
        .addClass(RelayKillPoints.class)
        .addAsResource(new StringAsset(JOBS), "sql/dev/V9002__test_jobs.sql");
  }

  /**
   * Writes an archive in which nothing of the product is but a few of its classes, for a server
   * that is set up as for the product.
   */
  public static Path writeAlone(String fileName, Package application, Class<?>... more) {
    return export(
        ShrinkWrap.create(WebArchive.class, "justonce.war")
            .addPackages(false, application)
            .addClasses(more)
            .addAsWebInfResource(new StringAsset(BEANS), "beans.xml"),
        ServerFolder.ofTests().resolve(fileName));
  }

  private static Path write(Path file, Package... packages) {
    return export(archive(product(), packages), file);
  }

  private static WebArchive archive(Path product, Package... packages) {
    return ShrinkWrap.create(ZipImporter.class, "justonce.war")
        .importFrom(product.toFile())
        .as(WebArchive.class)
        .addPackages(false, packages)
        .addClass(PausedRedrive.class)
        .addAsWebResource("console/parts.xhtml", "admin/parts.xhtml")
        .addAsLibrary(
            ShrinkWrap.create(JavaArchive.class, "late-end.jar")
                .addAsManifestResource(new StringAsset(FACES), "faces-config.xml"))
        .addAsResource(new StringAsset(products()), "sql/dev/V9001__test_products.sql");
  }

  private static Path export(WebArchive archive, Path file) {
    UncheckedIo.run(() -> Files.createDirectories(file.getParent()));
    archive.as(ZipExporter.class).exportTo(file.toFile(), true);
    return file;
  }

  /** The sku of a test product, 0 to {@link #PRODUCTS} - 1. */
  public static String sku(int number) {
    return String.format(Locale.ROOT, "sku-%03d", number);
  }

  /** Statements that make the test products. */
  public static String products() {
    StringBuilder sql =
        new StringBuilder(
            """
            CREATE TABLE test_outcome (sku VARCHAR(64) NOT NULL PRIMARY KEY, status INTEGER NOT NULL);
            """);
    for (int i = 0; i < PRODUCTS; i++) {
      sql.append("INSERT INTO product (sku, currency, price_minor, available) VALUES ('")
          .append(sku(i))
          .append("', 'EUR', 100, 1000000);\n");
    }
    return sql.toString();
  }
}
