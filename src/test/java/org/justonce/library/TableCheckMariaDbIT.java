package org.justonce.library;

import org.justonce.platform.OnMariaDb;

@OnMariaDb
class TableCheckMariaDbIT extends InnoDbCheckContract {

  @Override
  String kind() {
    return "mariadb";
  }
}
