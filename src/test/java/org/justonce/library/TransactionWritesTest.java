package org.justonce.library;

import org.justonce.platform.OnEachDatabase;

/** Tests the detection of an operation's writes on PostgreSQL and Derby. */
@OnEachDatabase
class TransactionWritesTest extends TransactionWritesContract {}
