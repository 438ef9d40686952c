package org.justonce.order;

import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;
import java.util.Optional;
import org.justonce.application.RequestDocumentReader;
import org.justonce.catalogue.Inventory;
import org.justonce.platform.EarlyQuery;
import org.justonce.platform.HeadStart;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;
import org.justonce.platform.RequestBody;

/** Gives a new order a {@link HeadStart}: the claim of its key locks its first product, too. */
@NewOrder
@Provider
@NodeSingleton
@Priority(Priorities.HEADER_DECORATOR)
public class NewOrderFilter implements ContainerRequestFilter {

  private static final String COMMAND = "org.justonce.new-order";

  @Override
  public void filter(ContainerRequestContext request) {
    HeadStart.Offer offer = () -> firstQuery(request);
    request.setProperty(HeadStart.OFFER, offer);
  }

  /** None for a body that is compressed, or no valid order: its operation says what is wrong. */
  private static Optional<EarlyQuery<?>> firstQuery(ContainerRequestContext request) {
    try {
      PlaceOrder command = read(RequestBody.received(request));
      request.setProperty(COMMAND, command);
      return Optional.of(Inventory.takingEarly(command.quantities()));
    } catch (ProblemException e) {
      return Optional.empty();
    }
  }

  /**
   * The command in the body, which is not read again if it was for the claim.
   *
   * @throws ProblemException 400 {@code malformed-request}, 422 {@code validation-failed}
   */
  static PlaceOrder command(HttpServletRequest request, byte[] body) {
    return request.getAttribute(COMMAND) instanceof PlaceOrder known ? known : read(body);
  }

  private static PlaceOrder read(byte[] body) {
    return PlaceOrder.read(RequestDocumentReader.required(body));
  }
}
