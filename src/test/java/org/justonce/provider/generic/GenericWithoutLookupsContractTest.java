package org.justonce.provider.generic;

import java.util.HashMap;
import java.util.Map;

/** Runs the provider contract tests for a generic provider that has no status queries. */
class GenericWithoutLookupsContractTest extends GenericContractTest {

  @Override
  protected Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(super.settings());
    settings.remove("lookups");
    return settings;
  }
}
