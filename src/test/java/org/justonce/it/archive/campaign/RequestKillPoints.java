package org.justonce.it.archive.campaign;

import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/** The points of a protected call, behind the product's filters. */
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE)
public class RequestKillPoints implements ContainerRequestFilter, ContainerResponseFilter {

  @Resource private TransactionSynchronizationRegistry transaction;

  @Override
  public void filter(ContainerRequestContext request) {
    if (isInTransaction()) {
      KillPoint.API_AFTER_CLAIM.pass();
      transaction.registerInterposedSynchronization(new Commit());
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (isInTransaction()) {
      KillPoint.API_AFTER_EFFECT.pass();
    }
  }

  private boolean isInTransaction() {
    return transaction.getTransactionStatus() == Status.STATUS_ACTIVE;
  }

  private static final class Commit implements Synchronization {

    @Override
    public void beforeCompletion() {
      KillPoint.API_BEFORE_COMMIT.pass();
    }

    @Override
    public void afterCompletion(int status) {
      if (status == Status.STATUS_COMMITTED) {
        KillPoint.API_AFTER_COMMIT.pass();
      }
    }
  }
}
