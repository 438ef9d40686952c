package org.justonce.provider;

import org.justonce.platform.OnPostgres;

@OnPostgres
class StripeRefundsPostgresTest extends StripeRefundsContract {}
