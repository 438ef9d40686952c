package org.justonce.it.gateway;

import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the gateway's streaming tests on Payara. */
class StreamsOnPayaraIT extends StreamsContract {

  StreamsOnPayaraIT(TestBed bed) {
    super(bed, ServerKind.PAYARA, setup -> setup);
  }
}
