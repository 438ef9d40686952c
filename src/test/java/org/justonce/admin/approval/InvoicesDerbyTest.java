package org.justonce.admin.approval;

import org.justonce.platform.OnDerby;

@OnDerby
class InvoicesDerbyTest extends InvoicesContract {}
