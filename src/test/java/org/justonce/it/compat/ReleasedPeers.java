package org.justonce.it.compat;

import java.util.List;
import org.justonce.it.rig.BackService;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/** The stub payment providers and the stub gateway upstream of the upgrade tests. */
record ReleasedPeers(KeyedProvider provider, KeyedProvider cards, BackService service) {

  static final String BOOKINGS = "/gateway/hotel/bookings";

  /** The card provider's stub also serves the two provider names below. */
  static final String CARDS = "card-pay";

  static final String FLAKY = "flaky-pay";
  static final String BANK = "wire";

  ReleasedPeers(TestBed bed) {
    this(bed.keep(new KeyedProvider()), bed.keep(new KeyedProvider()), bed.keep(new BackService()));
  }

  ServerSetup addTo(ServerSetup server) {
    ServerSetup setup = server;
    for (String name : List.of(CARDS, FLAKY, BANK)) {
      String prefix = "justonce.payment.providers." + name;
      setup =
          setup
              .with(prefix + ".url", cards.url())
              .with(prefix + ".webhook-secrets", ServerSetup.WEBHOOK_SECRET);
    }
    return setup
        .withProviders(provider.url())
        .with("justonce.gateway.routes.hotel.url", service.url("/api/"))
        .with("justonce.gateway.routes.hotel.delivery", "at-most-once");
  }
}
