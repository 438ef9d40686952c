package org.example.notes;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Rejects a note with the application's own error response. */
public class RudeNoteException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  @Provider
  public static class Mapper implements ExceptionMapper<RudeNoteException> {

    @Override
    public Response toResponse(RudeNoteException thrown) {
      return Response.status(422).type("text/plain").entity("Mind your words").build();
    }
  }
}
