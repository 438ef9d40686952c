package org.example.stock.web;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import org.example.stock.Items;
import org.example.stock.Pins;

/** The exception mappers that produce the application's own error responses. */
public final class Mappers {

  private Mappers() {}

  public static class SoldOutException extends RuntimeException {}

  @Provider
  public static class SoldOut implements ExceptionMapper<SoldOutException> {
    @Override
    public Response toResponse(SoldOutException thrown) {
      return Response.status(410).type(MediaType.TEXT_PLAIN).entity("sold out").build();
    }
  }

  @Provider
  public static class Complaint implements ExceptionMapper<Items.ComplaintException> {
    @Override
    public Response toResponse(Items.ComplaintException thrown) {
      return Response.status(422).build();
    }
  }

  @Provider
  public static class WrongPin implements ExceptionMapper<Pins.WrongPinException> {
    @Override
    public Response toResponse(Pins.WrongPinException thrown) {
      return Response.status(thrown.status).build();
    }
  }

  @Provider
  public static class Declined implements ExceptionMapper<Pins.DeclinedException> {
    @Override
    public Response toResponse(Pins.DeclinedException thrown) {
      return Response.status(409).build();
    }
  }

  /** A checked exception that is mapped to its status. */
  public static class RejectedException extends Exception {
    private final int status;

    RejectedException(int status) {
      this.status = status;
    }
  }

  @Provider
  public static class Rejected implements ExceptionMapper<RejectedException> {
    @Override
    public Response toResponse(RejectedException thrown) {
      return Response.status(thrown.status).build();
    }
  }

  public static class BrokenScaleError extends Error {}

  @Provider
  public static class BrokenScale implements ExceptionMapper<BrokenScaleError> {

    @Override
    public Response toResponse(BrokenScaleError thrown) {
      return Response.status(409).build();
    }
  }
}
