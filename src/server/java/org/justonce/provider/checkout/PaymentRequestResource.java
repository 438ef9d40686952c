package org.justonce.provider.checkout;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.api.OfOrder;
import org.justonce.order.api.Refusals;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.payment.ProviderTenants;
import org.justonce.platform.CallerTenant;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderProblem;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;

/** Asks a provider to take the payment of an order. */
@Path("/v1/orders/{id}/payment-requests")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@OfOrder
@RolesAllowed({Roles.PAYMENTS, Roles.PAYMENTS_IN})
@DelegatingResource
public class PaymentRequestResource {

  @Inject private ProviderTenants accounts;
  @Inject private PaymentProviders providers;
  @Inject private PaymentRequestService service;
  @Inject private OutboundSwitch outbound;

  @Context private HttpServletRequest request;

  /** 202 with the provider's payment, also when it was opened before; 404, 409, 422, 502, 504. */
  @POST
  @Idempotent(hold = Idempotent.Hold.LEASED)
  @Consumes(MediaType.APPLICATION_JSON)
  public Response open(@PathParam("id") String orderId, RequestDocument body) {
    String tenant = CallerTenant.require(request);
    RequestPayment command = RequestPayment.read(body);
    PaymentProvider provider = provider(body, command);
    Optional<Refusal> foreign = accounts.rejectionFor(provider.name(), tenant);
    if (foreign.isPresent()) {
      return Refusals.toResponse(foreign.get());
    }
    // This also withholds the link of an open payment, which on a copy is a real customer's.
    outbound.requireOn(ProviderProblem.FAILED);
    return switch (service.open(tenant, Identifiers.inSmallLetters(orderId), provider, command)) {
      case PaymentRequestState.Opened opened -> Response.accepted(opened.payment().json()).build();
      case PaymentRequestState.Refused refused -> Refusals.toResponse(refused.refusal());
    };
  }

  private PaymentProvider provider(RequestDocument body, RequestPayment command) {
    Optional<PaymentProvider> provider = providers.find(command.provider());
    if (provider.isEmpty()) {
      body.note("provider", "unknown-provider", "is not a configured provider");
    } else if (provider.get().needsReturnUrl() && command.returnUrl() == null) {
      body.note("returnUrl", "required", "is required by this provider");
    }
    body.throwIfInvalid();
    return provider.orElseThrow();
  }
}
