package org.justonce.library;

import org.justonce.platform.OnMySql;

/** Tests the detection of an operation's writes on MySQL. */
@OnMySql
class TransactionWritesMySqlIT extends TransactionWritesContract {

  @Override
  boolean doubtsLeasedReads() {
    return true;
  }
}
