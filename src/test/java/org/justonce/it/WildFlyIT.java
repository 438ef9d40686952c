package org.justonce.it;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** The shipped archive on WildFly. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("proof")
class WildFlyIT extends OtherServerContract {
  WildFlyIT(TestBed bed) {
    super(bed, ServerKind.WILDFLY);
  }
}
