package org.example.shop;

import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.ext.ResponseExceptionMapper;
import org.justonce.client.Problem;

/** Maps an error response to the shop's own exception. */
public class Refusals implements ResponseExceptionMapper<Refusals.RefusedException> {

  /** A rejected request. The exception message is the problem code. */
  public static class RefusedException extends RuntimeException {
    RefusedException(String code) {
      super(code);
    }
  }

  @Override
  public RefusedException toThrowable(Response response) {
    String body = response.readEntity(String.class);
    return new RefusedException(Problem.parse(body).map(Problem::code).orElse(body));
  }
}
