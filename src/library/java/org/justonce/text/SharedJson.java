package org.justonce.text;

import jakarta.json.Json;
import jakarta.json.spi.JsonProvider;

/** The implementation of JSON-P, kept, since each use of {@link Json} looks for it. */
public final class SharedJson {

  /** Any number of threads may use it at once. */
  public static final JsonProvider JSON = JsonProvider.provider();

  private SharedJson() {}
}
