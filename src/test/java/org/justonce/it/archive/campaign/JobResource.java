package org.justonce.it.archive.campaign;

import jakarta.enterprise.context.RequestScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;

/**
 * A protected operation under a lease that takes its time, as one does that asks another service,
 * and each run of which leaves a row of its own: nothing but the lease keeps it from two.
 */
@Path("/v1/test/jobs")
@RequestScoped
@DelegatingResource
public class JobResource {

  private static final int LONGEST_MS = 1500;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  /** 201 with the id of this run. */
  @POST
  @Idempotent(hold = Idempotent.Hold.LEASED)
  public Response work(@HeaderParam("Idempotency-Key") String key) {
    KillPoint.LEASED_WORKING.pass();
    LockSupport.parkNanos(
        Duration.ofMillis(ThreadLocalRandom.current().nextInt(LONGEST_MS)).toNanos());
    String id = UUID.randomUUID().toString();
    entityManager
        .createNativeQuery("INSERT INTO test_job (id, job) VALUES (?1, ?2)")
        .setParameter(1, id)
        .setParameter(2, key)
        .executeUpdate();
    return Response.status(Response.Status.CREATED).entity(id).build();
  }
}
