package org.justonce.application;

import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.justonce.platform.Database;
import org.justonce.platform.StoreFailure;

/**
 * Keeps the EJB container from logging a stack trace for each call that an outage of the database
 * interrupts. The transaction is rolled back, and the caller gets an {@link EJBException}, as for
 * any other failure.
 */
public class OutageInterceptor {

  @Inject private Database database;

  @AroundInvoke
  Object markAsExpected(InvocationContext call) throws Exception {
    try {
      return call.proceed();
    } catch (RuntimeException e) {
      throw database.classify(e) == StoreFailure.UNAVAILABLE ? new UnavailableException(e) : e;
    }
  }

  @ApplicationException(rollback = true)
  static final class UnavailableException extends EJBException {

    private static final long serialVersionUID = 1L;

    UnavailableException(RuntimeException cause) {
      super(cause);
    }
  }
}
