package org.justonce.it.servers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the shipped WAR on Payara. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("proof")
@Tag("not-per-server")
class PayaraIT extends OtherServerContract {
  PayaraIT(TestBed bed) {
    super(bed, ServerKind.PAYARA);
  }
}
