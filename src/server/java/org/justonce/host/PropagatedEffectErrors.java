package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.messaging.inbox.EffectErrors;

/**
 * The server's effects let each database error pass, so the inbox need not read its entry again.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@Dependent
class PropagatedEffectErrors extends EffectErrors {

  @Override
  public boolean mayBeSwallowed() {
    return false;
  }
}
