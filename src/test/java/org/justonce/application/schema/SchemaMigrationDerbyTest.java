package org.justonce.application.schema;

import org.justonce.platform.OnDerby;

@OnDerby
class SchemaMigrationDerbyTest extends SchemaMigrationContract {}
