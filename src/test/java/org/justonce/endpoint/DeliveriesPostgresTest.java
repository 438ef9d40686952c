package org.justonce.endpoint;

import org.justonce.platform.OnPostgres;

@OnPostgres
class DeliveriesPostgresTest extends DeliveriesContract {}
