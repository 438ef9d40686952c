package org.justonce.library;

import org.justonce.platform.OnMariaDb;

/** Tests the startup check of the library's tables on MariaDB. */
@OnMariaDb
class TableCheckMariaDbIT extends InnoDbCheckContract {

  @Override
  String databaseKind() {
    return "mariadb";
  }
}
