package org.justonce.endpoint;

import org.justonce.platform.OnDerby;

/** Runs the webhook delivery tests on Derby. */
@OnDerby
class DeliveriesDerbyTest extends DeliveriesContract {}
