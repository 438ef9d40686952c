package org.justonce.productfiles;

import org.justonce.platform.OnDerby;

@OnDerby
class ImportDerbyTest extends ImportContract {}
