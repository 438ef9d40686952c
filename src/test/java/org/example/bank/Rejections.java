package org.example.bank;

import jakarta.ejb.ApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** The bank's exceptions, and the mappers that turn them into HTTP responses. */
public final class Rejections {
  private Rejections() {}

  /** Rejects a PIN without a rollback, so that the booking of the failed attempt is committed. */
  @ApplicationException(rollback = false)
  public static class WrongPinException extends RuntimeException {
    private final int httpStatus;

    WrongPinException(int httpStatus) {
      this.httpStatus = httpStatus;
    }
  }

  /** Signals an overdraft. It is a checked exception without {@code @ApplicationException}. */
  public static class OverdrawnException extends Exception {}

  /** Declines a transfer. Its author has not thought about the default of {@code rollback}. */
  @ApplicationException
  public static class DeclinedException extends RuntimeException {}

  @Provider
  public static class DeclinedMapper implements ExceptionMapper<DeclinedException> {
    @Override
    public Response toResponse(DeclinedException thrown) {
      return Response.status(409).type("text/plain").entity("declined").build();
    }
  }

  @Provider
  public static class WrongPinMapper implements ExceptionMapper<WrongPinException> {
    @Override
    public Response toResponse(WrongPinException thrown) {
      return Response.status(thrown.httpStatus).type("text/plain").entity("wrong PIN").build();
    }
  }

  @Provider
  public static class OverdrawnMapper implements ExceptionMapper<OverdrawnException> {
    @Override
    public Response toResponse(OverdrawnException thrown) {
      return Response.status(402).type("text/plain").entity("overdrawn").build();
    }
  }
}
