package org.justonce.idempotency.claim;

import org.justonce.fixture.OnDerby;

@OnDerby
class LeaseDerbyTest extends LeaseContract {}
