package org.justonce.library;

import org.justonce.platform.OnH2;

/** Tests the startup check of the library's tables on H2. */
@OnH2
class TableCheckH2Test extends TableCheckContract {

  @Override
  String databaseKind() {
    return "h2";
  }
}
