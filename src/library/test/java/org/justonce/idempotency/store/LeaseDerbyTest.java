package org.justonce.idempotency.store;

import org.justonce.fixture.OnDerby;

@OnDerby
class LeaseDerbyTest extends LeaseContract {}
