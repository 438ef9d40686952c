package org.justonce.it.archive;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ShownOnce;
import org.justonce.library.DelegatingResource;

/** Protected operations whose answers show a secret, another one each time. */
@Path("/v1/test/secrets")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@DelegatingResource
public class SecretsResource {

  @Inject private UserTransaction transaction;

  /** Under a key that lives in the transaction. */
  @POST
  @Path("in-transaction")
  @Idempotent
  public Response inTransaction() {
    return answer(Response.Status.CREATED);
  }

  /** Under a leased key. */
  @POST
  @Path("leased")
  @Idempotent(hold = Idempotent.Hold.LEASED)
  public Response leased() {
    return answer(Response.Status.CREATED);
  }

  /** A refusal whose transaction can only be rolled back. */
  @POST
  @Path("rolled-back")
  @Idempotent
  public Response rolledBack() throws SystemException {
    transaction.setRollbackOnly();
    return answer(Response.Status.CONFLICT);
  }

  /** A failure, which is not recorded. */
  @POST
  @Path("failed")
  @Idempotent
  public Response failed() {
    return answer(Response.Status.BAD_GATEWAY);
  }

  private static Response answer(Response.Status status) {
    return Response.status(status)
        .entity(
            ShownOnce.of(
                Json.createObjectBuilder()
                    .add("name", "Gr\u00fc\u00dfe")
                    .add("secret", "secret-" + UUID.randomUUID())
                    .build(),
                "secret"))
        .build();
  }
}
