package org.justonce.idempotency;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;

/** Ends the call of a request that has not passed {@link ProtectedCallGuard}. */
@RequestScoped
class UnguardedCall {

  @Inject private ProtectedCalls calls;

  private ProtectedCall call;

  /** Takes the call itself: the request may be gone at the end of its scope. */
  void endWithTheRequest(ProtectedCall begun) {
    call = begun;
  }

  @PreDestroy
  void end() {
    if (call != null) {
      calls.end(call);
    }
  }
}
