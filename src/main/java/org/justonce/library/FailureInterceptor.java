package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;

/**
 * Turns the failure of a protected operation into a problem. A mapper cannot do that: it would
 * catch the failures of all other operations too. Stands outside the operation's transaction.
 */
@Interceptor
@AnswersFailures
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 1)
class FailureInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  @Inject private RoutedOperation routed;

  @AroundInvoke
  Object answer(InvocationContext call) throws Exception {
    try {
      return call.proceed();
    } catch (Exception e) {
      throw isToBeAnswered(call, e) ? routed.answerTo(e) : e;
    }
  }

  /** Other code may call the method directly, also outside of any request. */
  private boolean isToBeAnswered(InvocationContext call, Exception thrown) {
    try {
      return routed.leavesToTheLibrary(call.getMethod(), thrown);
    } catch (ContextNotActiveException e) {
      return false;
    }
  }
}
