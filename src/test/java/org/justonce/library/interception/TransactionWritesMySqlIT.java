package org.justonce.library.interception;

import org.justonce.fixture.OnMySql;

/** Tests the detection of an operation's writes on MySQL. */
@OnMySql
class TransactionWritesMySqlIT extends TransactionWritesContract {

  @Override
  boolean doubtsLeasedReads() {
    return true;
  }
}
