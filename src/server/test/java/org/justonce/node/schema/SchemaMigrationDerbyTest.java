package org.justonce.node.schema;

import org.justonce.fixture.OnDerby;

@OnDerby
class SchemaMigrationDerbyTest extends SchemaMigrationContract {}
