package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import java.util.Optional;

/** Decides what happens to an operation's entities around its outermost transactional beans. */
interface OperationContext {

  void beforeBean(InvocationContext beanCall);

  /** Flushes the bean's changes. An exception from the flush reaches the caller. */
  void afterBean(InvocationContext beanCall);

  /** Whether the operation or its beans have written through the entity manager. */
  boolean hasWritten();

  /**
   * Handles what the operation has changed outside its beans.
   *
   * @return the reason to reject the request, if such a change can neither be saved nor dropped
   */
  Optional<RejectionReason> end(boolean succeeded);
}
