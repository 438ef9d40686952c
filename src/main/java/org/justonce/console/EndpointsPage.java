package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.util.List;
import org.justonce.application.QueryParameter;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;
import org.justonce.platform.Figures;
import org.justonce.platform.StoredInstant;

/** The webhook endpoints of all tenants in the console. */
@Named("endpoints")
@RequestScoped
public class EndpointsPage {

  @Inject private EndpointQueries queries;
  @Inject private Figures figures;

  private String tenant;
  private String onlyTroubled;
  private String after;
  private ListedPage<Endpoint> found = ListedPage.empty();

  /** Reads the page that the parameters name. */
  public void load() {
    found =
        ListedPage.read(
            limit ->
                queries.endpoints(
                    QueryParameter.text("tenant", tenant),
                    Boolean.parseBoolean(onlyTroubled),
                    QueryParameter.text("after", after),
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

  /** How many fail or were switched off by Justonce, as of some seconds ago; 0 if it is unknown. */
  public long getTroubled() {
    return (long)
        (figures.now("justonce_endpoints_failing")
            + figures.now("justonce_endpoints_switched_off"));
  }

  /** How it is, in a word or two. */
  public String state(Endpoint endpoint) {
    return endpoint.isEnabled() && endpoint.health().failures() > 0
        ? "Failing"
        : new Labels().of(endpoint.state());
  }

  /** For how long its oldest event has waited. */
  public String age(Endpoint endpoint) {
    if (endpoint.oldestWaitingSince() == null) {
      return "nothing waits";
    }
    Duration age = Duration.between(endpoint.oldestWaitingSince(), StoredInstant.now());
    if (age.toMinutes() < 1) {
      return Math.max(0, age.toSeconds()) + " s";
    }
    return age.toHours() < 1
        ? age.toMinutes() + " min"
        : age.toHours() + " h " + age.toMinutesPart() + " min";
  }

  public String getTenant() {
    return tenant;
  }

  public void setTenant(String tenant) {
    this.tenant = tenant;
  }

  public String getOnlyTroubled() {
    return onlyTroubled;
  }

  public void setOnlyTroubled(String onlyTroubled) {
    this.onlyTroubled = onlyTroubled;
  }

  public String getAfter() {
    return after;
  }

  public void setAfter(String after) {
    this.after = after;
  }
}
