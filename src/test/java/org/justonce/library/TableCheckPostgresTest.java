package org.justonce.library;

import org.justonce.platform.OnPostgres;

/** Tests the startup check of the library's tables on PostgreSQL. */
@OnPostgres
class TableCheckPostgresTest extends TableCheckContract {

  @Override
  String databaseKind() {
    return "postgresql";
  }
}
