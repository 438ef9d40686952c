package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.example.news.NewsResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.TestedApplication;
import org.justonce.it.rig.WildFlyHome;
import org.justonce.text.Sha256;

/** Tests that two WARs that share one outbox table each publish only their own events. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@ExtendWith(TestBedExtension.class)
class SharedOutboxIT {
  private static final List<String> APPLICATIONS = List.of("sport", "weather");
  private static final int REQUESTS = 50;

  @ParameterizedTest
  @EnumSource(names = {"LIBERTY", "WILDFLY"})
  void eachEventGoesToTheTopicOfItsApplication(ServerKind kind, TestBed bed) throws IOException {
    PostgresDatabase database =
        bed.postgres().create("news_" + kind.name().toLowerCase(Locale.ROOT));
    database
        .rows()
        .run(
            "SET ROLE "
                + PostgresDatabase.USER
                + ";"
                + NotesArchive.ddl("keys")
                + NotesArchive.ddl("messages"));
    try (AppServer server = bed.keep(launch(kind, database))) {
      Api api = new Api(server, null);
      for (String name : APPLICATIONS) {
        await(name).atMost(AppServer.START).until(() -> server.status(path(name)) == 200);
      }
      for (int i = 0; i < REQUESTS; i++) {
        APPLICATIONS.forEach(
            name -> assertThat(api.post(path(name), "{}").send().status()).isEqualTo(204));
      }
      await()
          .until(
              () ->
                  database.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);

      for (String name : APPLICATIONS) {
        List<String> stored =
            database.rows().run("SELECT payload FROM outbox WHERE type = ?", name);
        List<String> received = new ArrayList<>();
        await(name)
            .untilAsserted(
                () -> {
                  api.get(path(name)).send().text().lines().forEach(received::add);
                  assertThat(received).hasSameElementsAs(stored);
                });
        assertThat(stored).hasSize(2 * REQUESTS);
      }
      assertThat(server.log()).doesNotContain("justonce.outbox.owner");

      insertUnsentEvent(database, "00-renamed", "sport");
      insertUnsentEvent(database, "00-stranded", "gone");
      await().until(() -> api.get(path("sport")).send().text().contains("00-renamed"));
      await().atMost(AppServer.START).until(() -> server.log().contains("Event 00-stranded waits"));
      assertThat(server.log()).contains("give each its own justonce.outbox.owner");
    }
  }

  /** Inserts an event as if the application had stored it before its topic was renamed. */
  private static void insertUnsentEvent(PostgresDatabase database, String id, String application) {
    database
        .rows()
        .run(
            """
        INSERT INTO outbox (id, stream, sequence, type, payload, created_at, claimed_by)
        VALUES (?, ?, 1, 'left', ?, now(), ?)""",
            id,
            id,
            "{\"id\":\"" + id + "\"}",
            "@00000000" + Sha256.hex("name " + application).substring(0, 8));
  }

  private static String path(String name) {
    return "/" + name + "/api/news";
  }

  private static AppServer launch(ServerKind kind, PostgresDatabase database) throws IOException {
    String folder = kind.name().toLowerCase(Locale.ROOT);
    Path sportWar = war("sport", kind);
    ServerSetup setup =
        ServerSetup.postgres("news-" + folder, sportWar, database)
            .running(
                TestedApplication.configuredBy(
                    StockArchive.SOURCE.resolve(folder), sportWar, "sport.war", path("sport")));
    AppServer server =
        AppServer.launch(
            setup,
            kind == ServerKind.WILDFLY ? WildFlyHome.withMessaging(setup) : kind.createHome(setup));
    if (kind == ServerKind.LIBERTY) {
      server.deploy(sportWar);
    }
    server.deploy(war("weather", kind));
    return server;
  }

  private static Path war(String name, ServerKind kind) throws IOException {
    String factory =
        """
        <resource-ref>
          <res-ref-name>jms/justonce</res-ref-name><res-type>jakarta.jms.ConnectionFactory</res-type>
          <res-sharing-scope>Unshareable</res-sharing-scope><lookup-name>%s</lookup-name>
        </resource-ref>"""
            .formatted(kind == ServerKind.WILDFLY ? "java:/JmsXA" : "jms/stock");
    String topicOnWildFly =
        """
        <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0"><server><jms-destinations>
          <jms-topic name="%1$s"><entry name="java:/jms/%1$s"/></jms-topic>
        </jms-destinations></server></messaging-deployment>"""
            .formatted(name);
    return StockArchive.export(
        ShrinkWrap.create(WebArchive.class, name + ".war")
            .merge(NotesArchive.withLibrary())
            .addPackage(NewsResource.class.getPackage())
            .setWebXML(StockArchive.webXml(false, factory))
            .addAsWebInfResource(new StringAsset(topicOnWildFly), "news-jms.xml")
            .addAsResource(
                new StringAsset(StockArchive.readResource("persistence.xml")),
                "META-INF/persistence.xml")
            .addAsResource(
                new StringAsset("justonce.outbox.topic=" + name),
                "META-INF/microprofile-config.properties"));
  }
}
