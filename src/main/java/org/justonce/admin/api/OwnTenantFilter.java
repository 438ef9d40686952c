package org.justonce.admin.api;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import org.justonce.admin.approval.ApprovalProblem;
import org.justonce.inquiry.Ownership;
import org.justonce.order.value.OrderProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.CurrentCaller;

/** For an operator who is bound to a tenant, what belongs to another does not exist. */
@Provider
@Priority(Priorities.AUTHORIZATION + 1)
@ApplicationScoped
public class OwnTenantFilter implements ContainerRequestFilter {
  @Inject private Ownership ownership;
  @Context private ResourceInfo operation;

  @Override
  public void filter(ContainerRequestContext request) {
    String tenant =
        CurrentCaller.find().filter(ApiClient::isOperator).map(ApiClient::boundTenant).orElse(null);
    if (tenant == null) {
      return;
    }
    OfOwnTenant rows = operation.getResourceClass().getAnnotation(OfOwnTenant.class);
    String id = request.getUriInfo().getPathParameters().getFirst("id");
    if (rows != null && id != null && !ownership.has(tenant, rows.value(), id)) {
      throw new ProblemException(
          switch (rows.value()) {
            case CUSTOMER_ORDER, PAYMENT_ATTEMPT -> OrderProblem.ORDER_NOT_FOUND;
            case PAYMENT -> OrderProblem.PAYMENT_NOT_FOUND;
            case REFUND, MONEY_BACK -> OrderProblem.REFUND_NOT_FOUND;
            case APPROVAL -> ApprovalProblem.APPROVAL_NOT_FOUND;
          },
          "Your tenant has nothing with this id.");
    }
  }
}
