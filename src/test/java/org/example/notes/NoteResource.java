package org.example.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.justonce.idempotency.Idempotent;

/** Stores notes. A text that begins with "broken", "rude" or "lost" fails after the insert. */
@Path("notes")
@RequestScoped
@Consumes("application/json")
public class NoteResource {

  public static class Draft {
    public String text;
  }

  @PersistenceContext private EntityManager entityManager;
  @Inject private Pad sessionScopedBean;

  @GET
  public String hello() {
    return sessionScopedBean.greeting();
  }

  @POST
  @Idempotent
  @Transactional
  public Response write(Draft draft) {
    return insertThenFailIfRequested(draft);
  }

  @POST
  @Path("unprotected")
  @Transactional
  public Response writeWithoutIdempotency(Draft draft) {
    return insertThenFailIfRequested(draft);
  }

  private Response insertThenFailIfRequested(Draft draft) {
    Note note = new Note(draft.text);
    entityManager.persist(note);
    entityManager.flush();
    return switch (draft.text.split(" ", 2)[0]) {
      case "broken" -> throw new IllegalStateException("the pen is broken");
      case "rude" -> throw new RudeNoteException();
      case "lost" -> throw new NotFoundException();
      default -> Response.status(201).type("text/plain").entity(note.id).build();
    };
  }
}
