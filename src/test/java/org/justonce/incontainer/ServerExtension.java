package org.justonce.incontainer;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.arquillian.config.descriptor.api.ContainerDef;
import org.jboss.arquillian.container.spi.event.SetupContainer;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.AfterSuite;
import org.justonce.fixture.Folders;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.ClassArchive;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.ServerStarts;

/**
 * Lays down the server of the in-container tests before Arquillian starts it: the product's own
 * configuration with fresh data, on the database that the container is named after, without the
 * application, which Arquillian deploys.
 */
public class ServerExtension implements LoadableExtension {

  @Override
  public void register(ExtensionBuilder builder) {
    builder.observer(Server.class).observer(OneDeployment.class);
  }

  /** Observes the life of the container. */
  public static class Server {

    private static final int BEFORE_THE_CONTAINER = 10;
    private static final String QUICK_START =
        """

        -Xms1g
        -Xmn256m
        -XX:MetaspaceSize=160m
        -XX:TieredStopAtLevel=1
        -XX:ReservedCodeCacheSize=240m
        -XX:-UseParallelGC
        -XX:+UseSerialGC
        -XX:+UnlockDiagnosticVMOptions
        -XX:-BytecodeVerificationRemote
        """;
    private static final int AFTER_THE_CONTAINER = -10;

    private EmbeddedPostgres postgres;

    /**
     * Writes the server's folder, and starts its database. The container finds servers by their
     * name: no two runs on a machine may share one.
     */
    public void prepare(@Observes(precedence = BEFORE_THE_CONTAINER) SetupContainer event)
        throws IOException {
      ServerStarts.recordStart();
      ContainerDef container = event.getContainer().getContainerConfiguration();
      String kind = event.getContainer().getName();
      String prefix = "justonce-arquillian-" + kind + "-";
      String name = prefix + ProcessHandle.current().pid();
      int httpPort = freePort();
      container.overrideProperty("wlpHome", BuildOutput.libertyHome().toString());
      container.overrideProperty("serverName", name);
      container.overrideProperty("httpPort", String.valueOf(httpPort));

      Path servers = BuildOutput.libertyHome().resolve("usr/servers");
      deleteServersOfEarlierRuns(servers, prefix);
      Path server = servers.resolve(name);
      copy(servers.resolve("justonce-test"), server);
      Files.writeString(server.resolve("application.xml"), "<server/>\n");
      // Arquillian looks for it in this file; the product leaves it out, since it opens a port
      Path main = server.resolve("server.xml");
      Files.writeString(
          main,
          Files.readString(main)
              .replace(
                  "</featureManager>", "<feature>localConnector-1.0</feature></featureManager>"));
      Path options = server.resolve("jvm.options");
      Files.writeString(options, QUICK_START, StandardOpenOption.APPEND);
      Files.write(options, ClassArchive.read(), StandardOpenOption.APPEND);
      Files.writeString(
          server.resolve("bootstrap.properties"),
          """
          justonce.http.port=%d
          justonce.db.kind=%s
          justonce.db.port=%d
          justonce.db.name=postgres
          justonce.db.lock.timeout=15s
          justonce.db.user=postgres
          justonce.db.password=trusted
          justonce.broker.kind=embedded
          justonce.http.kind=plain
          justonce.broker.user=justonce
          justonce.broker.password=password-of-the-tests
          justonce.dev-data=true
          """
              .formatted(httpPort, kind, kind.equals("postgres") ? startPostgres() : 0));
    }

    private int startPostgres() throws IOException {
      postgres = Postgres.durable().setPGStartupWait(Duration.ofMinutes(1)).start();
      return postgres.getPort();
    }

    /** Stops the database. */
    public void stop(@Observes(precedence = AFTER_THE_CONTAINER) AfterSuite event)
        throws IOException {
      if (postgres != null) {
        postgres.close();
      }
    }

    private static void copy(Path template, Path server) throws IOException {
      Files.createDirectories(server.resolve("dropins"));
      try (Stream<Path> entries = Files.list(template)) {
        for (Path file : entries.filter(Files::isRegularFile).toList()) {
          Files.copy(file, server.resolve(file.getFileName()));
        }
      }
      for (String shared : List.of("lib", "artemis-rar")) {
        Files.createSymbolicLink(server.resolve(shared), template.resolve(shared).toAbsolutePath());
      }
    }

    private static void deleteServersOfEarlierRuns(Path servers, String prefix) throws IOException {
      try (Stream<Path> folders = Files.list(servers)) {
        for (Path folder : folders.toList()) {
          if (folder.getFileName().toString().startsWith(prefix)) {
            Folders.delete(folder);
          }
        }
      }
    }

    private static int freePort() throws IOException {
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      }
    }
  }
}
