package org.justonce.endpoint;

import org.justonce.platform.OnDerby;

@OnDerby
class DeliveriesDerbyTest extends DeliveriesContract {}
