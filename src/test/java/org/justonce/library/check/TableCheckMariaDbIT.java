package org.justonce.library.check;

import org.justonce.fixture.OnMariaDb;

/** Tests the startup check of the library's tables on MariaDB. */
@OnMariaDb
class TableCheckMariaDbIT extends InnoDbCheckContract {

  @Override
  String databaseKind() {
    return "mariadb";
  }
}
