package org.justonce.admin.approval;

import org.justonce.platform.OnPostgres;

@OnPostgres
class InvoicePaymentsPostgresTest extends InvoicePaymentsContract {}
