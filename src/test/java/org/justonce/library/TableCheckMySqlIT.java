package org.justonce.library;

import org.justonce.platform.OnMySql;

/** Tests the startup check of the library's tables on MySQL. */
@OnMySql
class TableCheckMySqlIT extends InnoDbCheckContract {

  @Override
  String databaseKind() {
    return "mysql";
  }
}
