package org.justonce.idempotency;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;

/** Ends an idempotent call when the servlet filter {@link ProtectedCallGuard} did not run. */
@RequestScoped
class UnguardedCall {

  @Inject private ProtectedCalls calls;

  private ProtectedCall call;

  /** Keeps the call rather than the request, which may be gone when the scope ends. */
  void endWithTheRequest(ProtectedCall startedCall) {
    call = startedCall;
  }

  @PreDestroy
  void end() {
    if (call != null) {
      calls.end(call);
    }
  }
}
