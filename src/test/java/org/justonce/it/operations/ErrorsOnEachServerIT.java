package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.it.archive.halfway.HalfwayResource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests the service's transactions after an Error, and its use of each server's internals. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class ErrorsOnEachServerIT {

  @ParameterizedTest
  @EnumSource(ServerKind.class)
  void anErrorRollsBackANewBeanUnlessItDeclaresOtherwise(ServerKind kind, TestBed bed) {
    String name = "halfway_" + kind.name().toLowerCase(Locale.ROOT);
    Path war = TestArchive.writeWith(name + ".war", HalfwayResource.class.getPackage());
    PostgresDatabase database = bed.postgres().create(name);
    try (AppServer server = bed.launch(ServerSetup.postgres(name, war, database), kind)) {
      server.awaitReady();
      Api api = new Site(server, database.rows()).acme();

      for (String declaration : List.of("class", "stereotype", "method", "kept")) {
        api.get(Api.ORDERS.replace("orders", "test/halfway/" + declaration))
            .send()
            .assertStatus(500);
      }

      assertThat(database.rows().run("SELECT sku FROM product WHERE name = 'Half'"))
          .containsExactly("kept");
      assertThat(server.log()).doesNotContain("by reflection", "cannot see the resources");
    }
  }
}
