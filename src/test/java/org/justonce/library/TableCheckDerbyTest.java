package org.justonce.library;

import org.justonce.platform.OnDerby;

/** Tests the startup check of the library's tables on Derby. */
@OnDerby
class TableCheckDerbyTest extends TableCheckContract {

  @Override
  String databaseKind() {
    return "derby";
  }
}
