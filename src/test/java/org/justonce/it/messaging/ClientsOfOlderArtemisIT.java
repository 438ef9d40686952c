package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Runs the client and fault tests on the Artemis distribution, an older broker version. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class ClientsOfOlderArtemisIT extends BrokerFaultsContract {
  ClientsOfOlderArtemisIT(TestBed bed) {
    super(bed, "clients_distribution", BrokerProcess.startDistribution());
  }
}
