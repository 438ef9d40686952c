package org.justonce.idempotency.key;

import org.justonce.container.NodeSingleton;

/**
 * How this release reckons the fingerprints of requests. One that reckons them otherwise gives both
 * kinds, and stores the old one for as long as nodes may run that know no other.
 */
@NodeSingleton
public class Fingerprints {

  public Fingerprint of(String method, String rawPath, String rawQuery, byte[] body) {
    return Fingerprint.of(method, rawPath, rawQuery, body);
  }
}
