package org.justonce.gateway;

import org.justonce.platform.OnPostgres;

@OnPostgres
class DatabaseStorePostgresTest extends DatabaseStoreContract {}
