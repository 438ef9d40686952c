package org.justonce.provider.generic;

import java.util.HashMap;
import java.util.Map;

/** Runs the contract tests of Justonce's own provider protocol with status lookups turned off. */
class GenericWithoutLookupsContractTest extends GenericContractTest {

  @Override
  protected Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(super.settings());
    settings.remove("lookups");
    return settings;
  }
}
