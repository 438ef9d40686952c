package org.justonce.provider.reconcile;

import org.justonce.platform.OnPostgres;

@OnPostgres
class StripeRefundsPostgresTest extends StripeRefundsContract {}
