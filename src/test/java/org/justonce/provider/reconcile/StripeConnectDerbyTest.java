package org.justonce.provider.reconcile;

import org.justonce.platform.OnDerby;

@OnDerby
class StripeConnectDerbyTest extends StripeConnectContract {}
