package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * Runs the client and broker fault tests on the Artemis distribution, which is older than the
 * embedded broker.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@ExtendWith(TestBedExtension.class)
class ClientsOfTheDistributionIT extends BrokerFaultsContract {
  ClientsOfTheDistributionIT(TestBed bed) {
    super(bed, "clients_distribution", BrokerProcess.startDistribution());
  }
}
