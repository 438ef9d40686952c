package org.justonce.it.gateway;

import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the gateway's streaming tests on WildFly. */
class StreamsOnWildFlyIT extends StreamsContract {

  StreamsOnWildFlyIT(TestBed bed) {
    super(bed, ServerKind.WILDFLY, setup -> setup);
  }
}
