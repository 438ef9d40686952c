package org.justonce.library.operation;

import org.justonce.fixture.OnMySql;

/** Tests the detection of an operation's writes on MySQL. */
@OnMySql
class TransactionWritesMySqlIT extends TransactionWritesContract {

  @Override
  boolean doubtsLeasedReads() {
    return true;
  }
}
