package org.justonce.endpoint;

import org.justonce.fixture.OnDerby;

/** Runs the webhook delivery tests on Derby. */
@OnDerby
class DeliveriesDerbyTest extends DeliveriesContract {}
