package org.justonce.idempotency.key;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.container.NodeSingleton;

/**
 * A release that knows the new way, and still stores the old one for nodes of the release before.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
public class ExpandingFingerprints extends OtherFingerprints {

  @Override
  public Fingerprint of(String method, String rawPath, String rawQuery, byte[] body) {
    String before = before(method, rawPath, rawQuery, body);
    return both(before, after(before));
  }
}
