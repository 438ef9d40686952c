package org.justonce.idempotency.key;

import java.util.List;

/** Of a release that has another way to reckon fingerprints, and understands the one before it. */
public abstract class OtherFingerprints extends Fingerprints {

  /** As the release before stores it. */
  final String before(String method, String rawPath, String rawQuery, byte[] body) {
    return super.of(method, rawPath, rawQuery, body).value();
  }

  /** The new way, by which nothing is equal that was not so before. */
  static String after(String before) {
    return "v2:" + new StringBuilder(before.substring("v1:".length())).reverse();
  }

  static Fingerprint both(String stored, String known) {
    return new Fingerprint(List.of(stored, known));
  }
}
