package org.justonce.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/** Runs the streaming tests on Open Liberty's beta edition, whose default transport is Netty. */
class StreamsOnLibertyBetaIT extends StreamsContract {

  StreamsOnLibertyBetaIT(TestBed bed) {
    super(bed, ServerKind.LIBERTY, StreamsOnLibertyBetaIT::asBetaEdition);
  }

  private static ServerSetup asBetaEdition(ServerSetup setup) {
    return setup.withJvmOptions(
        Stream.concat(setup.jvmOptions().stream(), Stream.of("-Dcom.ibm.ws.beta.edition=true"))
            .toList());
  }

  @Test
  void theStartWarnsOnlyOfAnEndpointThatUsesNetty() {
    assertThat(transportWarnings()).isEmpty();

    app.server()
        .configure(
            "<httpEndpoint id='added' host='127.0.0.1' httpPort='%d' httpsPort='-1'/>"
                .formatted(Ports.free()));
    app.server().stop();
    app.server().restart();

    assertThat(transportWarnings())
        .singleElement()
        .asString()
        .contains("httpEndpoint added uses Open Liberty's Netty", "useNettyTransport=\"false\"");
  }

  private List<String> transportWarnings() {
    return app.server().complaints().stream()
        .filter(line -> line.contains("Streamed responses may hang"))
        .toList();
  }
}
