package org.justonce.node;

import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.justonce.dialect.StoreFailure;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * Keeps the EJB container from logging a stack trace for each call that an outage of the database
 * interrupts, or that does not get a lock. The transaction is rolled back, and the caller gets an
 * {@link EJBException}, as for any other failure.
 */
public class OutageInterceptor {

  private static final Log LOG = Log.of(OutageInterceptor.class);

  @Inject private Database database;

  @AroundInvoke
  Object markAsExpected(InvocationContext call) throws Exception {
    try {
      return call.proceed();
    } catch (RuntimeException e) {
      StoreFailure failure = database.classify(e);
      if (failure == StoreFailure.BUSY) {
        LOG.warn(call.getMethod().getName() + " did not get a lock", e);
      }
      throw failure == StoreFailure.OTHER ? e : new UnavailableException(e);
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
