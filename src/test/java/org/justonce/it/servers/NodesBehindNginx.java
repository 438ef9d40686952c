package org.justonce.it.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Two nodes with the manual's {@code proxy.xml}, nginx before them, and a gateway's service. */
final class NodesBehindNginx implements AutoCloseable {

  static final String GATEWAY_KEY = "key-of-the-gateway-behind-nginx";
  static final int MAX_FAILED_LOGINS = 3;

  final BackendStub service = new BackendStub();
  final Nginx nginx;
  private final List<AppServer> nodes = new ArrayList<>();

  NodesBehindNginx(TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("nginx");
    String proxyXml = Files.readString(Manual.example("proxy.xml"));
    for (String name : List.of("nginx-a", "nginx-b")) {
      AppServer node =
          bed.start(
              ServerSetup.postgres(name, TestArchive.product(), database)
                  .with("justonce.login.max-failures", String.valueOf(MAX_FAILED_LOGINS))
                  .with("justonce.login.failure-window", "PT1H")
                  .with("justonce.gateway.routes.shop.url", service.url("/api/"))
                  .with("justonce.gateway.routes.shop.timeout", "PT2M"));
      nodes.add(node);
      node.configure(proxyXml.replaceAll("(?s).*<server>|</server>", ""));
      node.awaitReady();
    }
    ApiKeys.add(database.rows(), GATEWAY_KEY, "acme", "gateway");
    nginx = new Nginx(nodePorts());
  }

  List<Integer> nodePorts() {
    return nodes.stream().map(node -> node.setup().httpPort()).toList();
  }

  @Override
  public void close() {
    nginx.close();
    service.close();
    nodes.forEach(AppServer::close);
  }
}
