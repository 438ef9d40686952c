package org.justonce.it.gateway;

import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

class StreamsOnWildFlyIT extends StreamsContract {

  StreamsOnWildFlyIT(TestBed bed) {
    super(bed, ServerKind.WILDFLY, setup -> setup);
  }
}
