package org.justonce.it.archive;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** Lets two calls of one transactional bean overlap, and then uses its own transaction. */
@Path("/v1/test/reentry")
@RequestScoped
public class ReentryResource {

  @Resource private UserTransaction transaction;
  @Inject private Shared shared;

  @GET
  public JsonObject status() throws SystemException {
    shared.run(() -> shared.run(() -> {}));
    return Json.createObjectBuilder().add("transaction", transaction.getStatus()).build();
  }

  /** One for all threads, as the stores are. */
  @ApplicationScoped
  public static class Shared {

    @Transactional
    public void run(Runnable work) {
      work.run();
    }
  }
}
