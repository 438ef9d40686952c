package org.justonce.library;

import org.justonce.platform.OnPostgres;

@OnPostgres
class TableCheckPostgresTest extends TableCheckContract {

  @Override
  String kind() {
    return "postgresql";
  }
}
