package org.justonce.library.check;

import org.justonce.fixture.OnMySql;

/** Tests the startup check of the library's tables on MySQL. */
@OnMySql
class TableCheckMySqlIT extends InnoDbCheckContract {

  @Override
  String databaseKind() {
    return "mysql";
  }
}
