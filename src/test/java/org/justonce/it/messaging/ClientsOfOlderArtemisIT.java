package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests third-party clients and broker faults on an Artemis older than the embedded one. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class ClientsOfOlderArtemisIT extends BrokerFaultsContract {
  ClientsOfOlderArtemisIT(TestBed bed) {
    super(bed, "clients_distribution", BrokerProcess.startDistribution());
  }
}
