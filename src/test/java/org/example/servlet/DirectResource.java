package org.example.servlet;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.UUID;
import org.justonce.idempotency.Idempotent;

/** Inserts a booking, and then calls the servlet response as the comma-separated steps say. */
@Path("teller/direct")
@ApplicationScoped
public class DirectResource {

  /** The size of the step {@code huge}, which is more than a response may have to be stored. */
  public static final int HUGE_BYTES = 1_100_000;

  @PersistenceContext private EntityManager entityManager;
  @Context private HttpServletResponse servlet;

  @POST
  @Idempotent
  @Transactional
  public Response perform(@QueryParam("action") String steps, String customer) throws IOException {
    if (!steps.startsWith("idle")) {
      entityManager
          .createNativeQuery("INSERT INTO booking VALUES (?, ?, 'entry')")
          .setParameter(1, UUID.randomUUID().toString())
          .setParameter(2, customer)
          .executeUpdate();
    }
    Response result = null;
    for (String step : steps.split(",", -1)) {
      switch (step) {
        case "idle" -> {} // As the first step, it leaves the booking out.
        case "inspect" -> inspect();
        case "created" -> servlet.setStatus(201);
        case "location" -> servlet.setHeader("Location", "https://bank.example/bookings/1");
        case "links" -> {
          servlet.addHeader("Link", "<a>; rel=next");
          servlet.addHeader("Link", "<b>; rel=prev");
        }
        case "dated" -> servlet.setDateHeader("Last-Modified", 0);
        case "csv" -> servlet.setContentType("text/csv");
        case "length" -> servlet.setContentLength(5);
        case "bytes" -> servlet.getOutputStream().print("bytes");
        case "huge" -> servlet.getOutputStream().write(new byte[HUGE_BYTES]);
        case "characters" -> servlet.getWriter().print("für");
        case "flush" -> servlet.flushBuffer();
        case "close" -> servlet.getOutputStream().close();
        case "redirect" -> servlet.sendRedirect("../done?booking=1");
        case "conflict" -> servlet.sendError(409, "Booked already");
        case "forbidden" -> servlet.sendError(403);
        case "accepted" -> result = Response.accepted().build();
        case "entity" -> result = Response.ok("entity", "text/plain").build();
        case "throw" -> throw new IllegalStateException("The mail server is down");
        case "uncommittable" -> violateADeferredConstraint();
        default -> throw new IllegalArgumentException(step);
      }
    }
    return result;
  }

  /**
   * Reads the flags of every interface that the injected proxy has. Open Liberty gives it those of
   * the first request's response, and which of them serves {@code isCommitted} is left to chance.
   */
  private void inspect() {
    for (Method method : servlet.getClass().getMethods()) {
      if (method.getName().startsWith("is") && method.getParameterCount() == 0) {
        try {
          method.invoke(servlet);
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException(e);
        }
      }
    }
  }

  private void violateADeferredConstraint() {
    entityManager
        .createNativeQuery(
            "CREATE TEMP TABLE twice (i INTEGER UNIQUE DEFERRABLE INITIALLY DEFERRED) ON COMMIT DROP")
        .executeUpdate();
    entityManager.createNativeQuery("INSERT INTO twice VALUES (1), (1)").executeUpdate();
  }

  @GET
  public String ready() {
    return "ready";
  }
}
