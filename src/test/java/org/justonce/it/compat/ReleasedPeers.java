package org.justonce.it.compat;

import org.justonce.it.rig.BackService;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/**
 * The other systems of a server with released data: a provider, and a service behind the gateway.
 */
record ReleasedPeers(KeyedProvider provider, BackService service) {

  static final String BOOKINGS = "/gateway/hotel/bookings";

  ReleasedPeers(TestBed bed) {
    this(bed.keep(new KeyedProvider()), bed.keep(new BackService()));
  }

  ServerSetup knownTo(ServerSetup server) {
    return server
        .withProviders(provider.url())
        .with("justonce.gateway.routes.hotel.url", service.url("/api/"))
        .with("justonce.gateway.routes.hotel.delivery", "at-most-once");
  }
}
