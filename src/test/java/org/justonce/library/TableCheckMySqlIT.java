package org.justonce.library;

import org.justonce.platform.OnMySql;

@OnMySql
class TableCheckMySqlIT extends InnoDbCheckContract {

  @Override
  String kind() {
    return "mysql";
  }
}
