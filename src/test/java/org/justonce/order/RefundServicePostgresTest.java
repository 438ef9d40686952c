package org.justonce.order;

import org.justonce.platform.OnPostgres;

@OnPostgres
class RefundServicePostgresTest extends RefundServiceContract {}
