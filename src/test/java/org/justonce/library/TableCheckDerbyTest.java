package org.justonce.library;

import org.justonce.platform.OnDerby;

@OnDerby
class TableCheckDerbyTest extends TableCheckContract {

  @Override
  String kind() {
    return "derby";
  }
}
