package org.justonce.idempotency.key;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.container.NodeSingleton;

/** The release after it, which stores the new one: all nodes know it by now. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
public class ContractingFingerprints extends OtherFingerprints {

  @Override
  public Fingerprint of(String method, String rawPath, String rawQuery, byte[] body) {
    String before = before(method, rawPath, rawQuery, body);
    return both(after(before), before);
  }
}
