package org.justonce.it.rig;

import java.util.List;
import org.justonce.fixture.Ports;

/** A server that acts as a gateway (an idempotent reverse proxy), and the stub behind it. */
public record GatewayFixture(Site site, BackendStub service) {

  public static final String ACME_KEY = "key-of-acme-for-the-gateway";
  public static final String GLOBEX_KEY = "key-of-globex-for-the-gateway";
  public static final String ROUTE_SECRET = "secret-of-the-route";
  public static final int MAX_BYTES = 100_000; // Limits both request and response bodies.

  /**
   * Starts the fixture. The route {@code shop} has the defaults and a secret; {@code once} requires
   * keys; {@code again} and {@code hasty-again} deliver at least once; {@code hasty} and {@code
   * hasty-again} time out after three seconds; {@code narrow} admits one request at a time; {@code
   * own} uses the backend's login check; {@code tuned} has the rarer settings; and {@code gone}
   * points at a closed port.
   */
  static GatewayFixture start(TestBed bed) {
    BackendStub service = bed.keep(new BackendStub());
    PostgresDatabase database = bed.postgres().create("gateway");
    String routes = "justonce.gateway.routes.";
    ServerSetup setup = ServerSetup.postgres("gateway", bed.testArchive(), database);
    for (String route :
        List.of("shop", "once", "again", "hasty", "hasty-again", "narrow", "own", "tuned")) {
      setup =
          setup
              .with(routes + route + ".url", service.url("/api/"))
              .with(routes + route + ".timeout", route.startsWith("hasty") ? "PT3S" : "PT2M");
    }
    setup =
        setup
            .with(routes + "shop.secret", ROUTE_SECRET)
            .with(routes + "again.delivery", "at-least-once")
            .with(routes + "once.key-required", "true")
            .with(routes + "hasty-again.delivery", "at-least-once")
            .with(routes + "narrow.max-concurrent", "1")
            .with(routes + "own.auth-url", service.url("/me"))
            .with(routes + "own.auth-header", "X-User")
            .with(routes + "own.open-paths", "POST /login/*")
            .with(routes + "tuned.harmless-statuses", "503")
            .with(routes + "tuned.fingerprint-headers", "X-Account")
            .with(routes + "tuned.replay-cookies", "true")
            .with(routes + "gone.url", "http://127.0.0.1:" + Ports.free())
            .with("justonce.idempotency.tombstones", "P30D")
            .with("justonce.idempotency.cache-bytes", "0")
            .with("justonce.idempotency.purge-interval", "PT1S")
            .with("justonce.idempotency.max-response-bytes", String.valueOf(MAX_BYTES))
            .with("justonce.http.max-request-bytes", String.valueOf(MAX_BYTES));
    Site site = new Site(bed.start(setup), database.rows());
    ApiKeys.add(site.rows(), ACME_KEY, "K\u00f6ln 1", "acme", "gateway");
    ApiKeys.add(site.rows(), GLOBEX_KEY, "globex", "gateway");
    return new GatewayFixture(site, service);
  }
}
