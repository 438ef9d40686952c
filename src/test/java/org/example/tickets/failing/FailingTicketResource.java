package org.example.tickets.failing;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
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

  @Inject private Tills tills;
  @Inject private EjbTill ejb;
  @Inject private BeanManagedTill beanManaged;

  /**
   * The transaction of the sale: the caller's ({@code JOINED}), a new one started by CDI ({@code
   * APART}) or by an EJB, or auto-commit ({@code AT_ONCE}).
   */
  public enum Till {
    JOINED,
    APART,
    EJB,
    BEAN_MANAGED,
    AT_ONCE
  }

  /**
   * The failure after the sale: a bug ({@code DEFECT}), a 503 ({@code STATUS}), a lock timeout, a
   * lost database connection, or a response that cannot be serialized ({@code ANSWER}).
   */
  public enum Failure {
    DEFECT,
    STATUS,
    LOCK,
    DATABASE,
    ANSWER
  }

  @POST
  @Idempotent
  public Response sell(
      @PathParam("till") Till till, @PathParam("failure") Failure failure, String holder)
      throws Exception {
    switch (till) {
      case JOINED -> tills.sell(holder);
      case APART -> tills.sellApart(holder);
      case EJB -> ejb.sell(holder);
      case BEAN_MANAGED -> beanManaged.sell(holder);
      case AT_ONCE -> tills.sellAtOnce(holder);
      default -> throw new IllegalArgumentException(till.name());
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
