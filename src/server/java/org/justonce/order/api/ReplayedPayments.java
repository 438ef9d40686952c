package org.justonce.order.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.io.IOException;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.OrderService;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.Log;
import org.justonce.text.StrictJson;

/**
 * Notes in the history of an order that the API layer has stopped a duplicate: the operation, which
 * would have written there, did not run. The answer stands, whether or not the note can be written.
 */
@ApplicationScoped
public class ReplayedPayments {

  private static final Log LOG = Log.of(ReplayedPayments.class);

  @Inject private OrderService orders;

  /** For a request to a {@link PaymentDoor} whose response was replayed. */
  public void note(Door channel, ContainerRequestContext context, HttpServletRequest request) {
    String orderId = context.getUriInfo().getPathParameters().getFirst("id");
    try {
      boolean byOperator = channel == Door.OPERATOR;
      orders.recordReplay(
          byOperator ? TenantScope.ALL : TenantScope.of(CallerTenant.require(request)),
          orderId,
          fact(context, orderId),
          byOperator ? Arrival.byOperator(request.getUserPrincipal().getName()) : Arrival.byApi());
    } catch (RuntimeException e) {
      LOG.warn("Cannot add a replayed payment to the order's history", e);
    }
  }

  /** What the request says of the payment; a refused one may say nothing that can be read. */
  private static Optional<PaymentFact> fact(ContainerRequestContext context, String orderId) {
    try {
      RequestDocument document =
          new RequestDocument(StrictJson.object(context.getEntityStream().readAllBytes()));
      PaymentFact fact = PaymentFact.read(document, orderId);
      return document.errors().isEmpty() ? Optional.of(fact) : Optional.empty();
    } catch (StrictJson.Malformed | IOException e) {
      return Optional.empty();
    }
  }
}
