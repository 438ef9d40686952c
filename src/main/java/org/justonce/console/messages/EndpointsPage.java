package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.application.TenantScope;
import org.justonce.console.page.Asked;
import org.justonce.console.page.ListedPage;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;

/** The console's list of the webhook endpoints of all tenants. */
@Named("endpoints")
@RequestScoped
public class EndpointsPage {

  @Inject private EndpointQueries queries;

  private ListedPage<Endpoint> found = ListedPage.empty();

  public void load() {
    found =
        ListedPage.read(
            limit ->
                queries.endpoints(
                    TenantScope.ofFilter(Asked.text("tenant")),
                    Boolean.parseBoolean(Asked.text("troubled")),
                    Asked.text("after"),
                    limit),
            Endpoint::id);
  }

  public List<Endpoint> getItems() {
    return found.items();
  }

  /** The cursor of the next page; null on the last. */
  public String getNext() {
    return found.next();
  }

  /** Returns the endpoint's state, or {@code FAILING} for an enabled endpoint with failures. */
  public String state(Endpoint endpoint) {
    return endpoint.isEnabled() && endpoint.health().failures() > 0
        ? "FAILING"
        : endpoint.state().name();
  }
}
