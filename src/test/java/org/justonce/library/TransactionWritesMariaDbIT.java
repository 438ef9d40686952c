package org.justonce.library;

import org.justonce.platform.OnMariaDb;

/** Tests the detection of an operation's writes on MariaDB. */
@OnMariaDb
class TransactionWritesMariaDbIT extends TransactionWritesContract {

  @Override
  boolean doubtsLeasedReads() {
    return true;
  }
}
