package org.example.stock.web;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.example.stock.Items;
import org.justonce.idempotency.Idempotent;

/** Runs a {@link Script} in a sub-resource that it creates itself, so no interceptor applies. */
@Path("plain/{shelf}")
@RequestScoped
public class PlainResource {

  @Inject private Clerk scriptRunner;

  @Path("")
  public Operations operations() {
    return new Operations(scriptRunner);
  }

  /** Looks like a transactional bean at the start. */
  @Dependent
  @Transactional
  public static class Operations {

    private final Clerk scriptRunner;

    @Inject
    Operations(Clerk scriptRunner) {
      this.scriptRunner = scriptRunner;
    }

    @POST
    @Idempotent
    public Response runScript(
        @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String script)
        throws Items.ComplaintException {
      return scriptRunner.runScript(script, shelf, firstItemId);
    }
  }
}
