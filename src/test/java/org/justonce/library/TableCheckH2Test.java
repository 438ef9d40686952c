package org.justonce.library;

import org.justonce.platform.OnH2;

@OnH2
class TableCheckH2Test extends TableCheckContract {

  @Override
  String kind() {
    return "h2";
  }
}
