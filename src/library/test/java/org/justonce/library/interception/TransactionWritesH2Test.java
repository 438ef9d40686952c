package org.justonce.library.interception;

import org.justonce.fixture.OnH2;

/** Tests the detection of an operation's writes on H2. */
@OnH2
class TransactionWritesH2Test extends TransactionWritesContract {}
