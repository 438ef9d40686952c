package org.justonce.provider.reconcile;

import org.justonce.platform.OnPostgres;

@OnPostgres
class StripeConnectPostgresTest extends StripeConnectContract {}
