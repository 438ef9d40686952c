package org.justonce.it.compat;

import java.util.List;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/** The stub payment providers and the stub gateway upstream of the upgrade tests. */
record UpgradeStubs(KeyedProvider provider, KeyedProvider cardProvider, BackendStub upstream) {

  static final String BOOKINGS_PATH = "/gateway/hotel/bookings";

  /** The {@code cardProvider} stub serves this provider name and the two below. */
  static final String CARD_PROVIDER = "card-pay";

  static final String FLAKY_PROVIDER = "flaky-pay";
  static final String BANK_PROVIDER = "wire";

  /** The same stub also serves these two providers, whose payments operators have corrected. */
  static final String GIRO_PROVIDER = "giro";

  static final String WALLET_PROVIDER = "wallet";

  UpgradeStubs(TestBed bed) {
    this(bed.keep(new KeyedProvider()), bed.keep(new KeyedProvider()), bed.keep(new BackendStub()));
  }

  ServerSetup addTo(ServerSetup server) {
    ServerSetup setup = server;
    for (String name :
        List.of(CARD_PROVIDER, FLAKY_PROVIDER, BANK_PROVIDER, GIRO_PROVIDER, WALLET_PROVIDER)) {
      String prefix = "justonce.payment.providers." + name;
      setup =
          setup
              .with(prefix + ".url", cardProvider.url())
              .with(prefix + ".webhook-secrets", ServerSetup.WEBHOOK_SECRET);
    }
    return setup
        .withProviders(provider.url())
        .with("justonce.gateway.routes.hotel.url", upstream.url("/api/"))
        .with("justonce.gateway.routes.hotel.delivery", "at-most-once");
  }
}
