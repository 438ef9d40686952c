package org.justonce.gateway;

import org.justonce.platform.OnDerby;

@OnDerby
class DatabaseStoreDerbyTest extends DatabaseStoreContract {}
