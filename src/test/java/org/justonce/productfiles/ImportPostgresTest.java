package org.justonce.productfiles;

import org.justonce.platform.OnPostgres;

@OnPostgres
class ImportPostgresTest extends ImportContract {}
