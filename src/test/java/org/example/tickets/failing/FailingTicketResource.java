package org.example.tickets.failing;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.core.Response;
import java.sql.SQLException;
import org.justonce.idempotency.Idempotent;

/** Sells a ticket and then fails. The path selects the transaction and the kind of failure. */
@Path("/failing/{till}/{failure}")
@RequestScoped
public class FailingTicketResource {

  private static final long RETRY_AFTER_SECONDS = 7;

  @Inject private Tills cdiSeller;
  @Inject private EjbTill ejbSeller;

  /** The transaction in which the ticket is sold. */
  public enum Till {
    JOINED, // The caller's transaction.
    APART, // A new transaction of a CDI bean.
    EJB, // A new container-managed transaction of an EJB.
    AT_ONCE // No transaction: the insert is auto-committed.
  }

  /** The failure after the sale. */
  public enum Failure {
    DEFECT, // An unexpected runtime exception.
    STATUS, // An exception with the status 503.
    LOCK, // A database lock timeout.
    DATABASE, // A lost database connection.
    ANSWER // A response that cannot be serialized.
  }

  @POST
  @Idempotent
  @Transactional
  public Response sell(
      @PathParam("till") Till transactionKind, @PathParam("failure") Failure failure, String holder)
      throws Exception {
    switch (transactionKind) {
      case JOINED -> cdiSeller.sell(holder);
      case APART -> cdiSeller.sellInNewTransaction(holder);
      case EJB -> ejbSeller.sell(holder);
      case AT_ONCE -> cdiSeller.sellWithAutoCommit(holder);
      default -> throw new IllegalArgumentException(transactionKind.name());
    }
    return switch (failure) {
      case DEFECT -> throw new IllegalStateException("a defect");
      case STATUS -> throw new ServiceUnavailableException(RETRY_AFTER_SECONDS);
      case LOCK -> throw new PersistenceException(new SQLException("a lock", "55P03"));
      case DATABASE -> throw new PersistenceException(new SQLException("no connection", "08006"));
      case ANSWER -> Response.ok(new Object(), "application/x-unknown").build();
    };
  }
}
