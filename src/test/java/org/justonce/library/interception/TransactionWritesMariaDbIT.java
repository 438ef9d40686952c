package org.justonce.library.interception;

import org.justonce.fixture.OnMariaDb;

/** Tests the detection of an operation's writes on MariaDB. */
@OnMariaDb
class TransactionWritesMariaDbIT extends TransactionWritesContract {

  @Override
  boolean doubtsLeasedReads() {
    return true;
  }
}
