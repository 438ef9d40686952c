package org.justonce.idempotency.store;

import org.justonce.fixture.OnPostgres;

@OnPostgres
class LeasePostgresTest extends SkippingLeaseContract {}
