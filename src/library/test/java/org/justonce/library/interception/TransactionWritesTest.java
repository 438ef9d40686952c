package org.justonce.library.interception;

import org.justonce.fixture.OnEachDatabase;

/** Tests the detection of an operation's writes on PostgreSQL and Derby. */
@OnEachDatabase
class TransactionWritesTest extends TransactionWritesContract {}
