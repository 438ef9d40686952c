package org.justonce.admin.approval;

import org.justonce.platform.OnDerby;

@OnDerby
class InvoicePaymentsDerbyTest extends InvoicePaymentsContract {}
