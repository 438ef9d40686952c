package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.business.TenantScope;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;
import org.justonce.paging.QueryParameter;

/** The console's list of the webhook endpoints of all tenants. */
@Named("endpoints")
@RequestScoped
public class EndpointsPage extends PagedList<Endpoint> {

  @Inject private EndpointQueries queries;

  public void load() {
    loadPage(
        limit ->
            queries.endpoints(
                TenantScope.ofFilter(PageParameters.text("tenant")),
                QueryParameter.truth("troubled", PageParameters.text("troubled")),
                PageParameters.text("after"),
                limit),
        Endpoint::id);
  }

  /** Returns the endpoint's state, or {@code FAILING} for an enabled endpoint with failures. */
  public String state(Endpoint endpoint) {
    return endpoint.isEnabled() && endpoint.health().failures() > 0
        ? "FAILING"
        : endpoint.state().name();
  }
}
