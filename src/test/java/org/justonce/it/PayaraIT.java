package org.justonce.it;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** The shipped archive on Payara. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("proof")
class PayaraIT extends OtherServerContract {
  PayaraIT(TestBed bed) {
    super(bed, ServerKind.PAYARA);
  }
}
