package org.justonce.idempotency.claim;

import org.justonce.fixture.OnPostgres;

@OnPostgres
class LeasePostgresTest extends SkippingLeaseContract {}
