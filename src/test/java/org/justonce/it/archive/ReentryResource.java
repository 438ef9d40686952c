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

/** Shows that a UserTransaction is still usable after nested calls of one transactional bean. */
@Path("/v1/test/reentry")
@RequestScoped
public class ReentryResource {

  @Resource private UserTransaction transaction;
  @Inject private SharedBean sharedBean;

  @GET
  public JsonObject status() throws SystemException {
    sharedBean.run(() -> sharedBean.run(() -> {}));
    return Json.createObjectBuilder().add("transaction", transaction.getStatus()).build();
  }

  /** A bean whose single instance serves all threads, like the product's stores. */
  @ApplicationScoped
  public static class SharedBean {

    @Transactional
    public void run(Runnable work) {
      work.run();
    }
  }
}
