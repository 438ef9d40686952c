package org.justonce.idempotency.key;

import org.justonce.container.NodeSingleton;

/**
 * Computes the fingerprint of a request. It is a bean so that tests of a rolling upgrade can
 * replace it, and so play a later release with another hash. Such a release must return both
 * hashes, and store the old one while nodes run that know no other.
 */
@NodeSingleton
public class Fingerprints {

  public Fingerprint of(String method, String rawPath, String rawQuery, byte[] body) {
    return Fingerprint.of(method, rawPath, rawQuery, body);
  }
}
