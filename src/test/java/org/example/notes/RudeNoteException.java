package org.example.notes;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** A refusal that the application answers in its own words. */
public class RudeNoteException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Its answer. */
  @Provider
  public static class Mapper implements ExceptionMapper<RudeNoteException> {

    @Override
    public Response toResponse(RudeNoteException thrown) {
      return Response.status(422).type("text/plain").entity("Mind your words").build();
    }
  }
}
