package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests that malformed settings fail the startup. Payara by itself would use their defaults. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class PayaraSettingsIT {

  @Test
  void malformedSettingsAreLoggedAndLeaveThePortClosed(TestBed bed) {
    ServerSetup setup =
        ServerSetup.derby("payara-settings", TestArchive.product())
            .with("justonce.order.reservation", "30m")
            .with("justonce.outbox.batch", "many");
    try (AppServer server = bed.launch(setup, ServerKind.PAYARA)) {
      await().atMost(AppServer.START).until(() -> server.log().contains(" ready in "));
      assertThat(Ports.isFree(setup.httpPort())).as("the port is closed").isTrue();
      assertThat(server.log())
          .contains("justonce.order.reservation is '30m', but must be an ISO 8601 duration")
          .contains("justonce.outbox.batch is 'many', but must be a whole number");
    }
  }
}
