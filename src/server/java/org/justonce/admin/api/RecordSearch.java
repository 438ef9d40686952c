package org.justonce.admin.api;

import java.util.List;
import org.justonce.idempotency.administration.RecordFilter;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.node.paging.TimeParameter;
import org.justonce.node.paging.TimeRange;
import org.justonce.paging.QueryParameter;
import org.justonce.security.KeyScopes;

/** The query parameters of the list of records; each may be null. */
public record RecordSearch(
    String tenant, String key, String state, String createdAfter, String createdBefore) {

  /**
   * Reads them. A key without a tenant is looked for under each scope that there is, since the
   * index of the records begins with it.
   *
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  public RecordFilter filter(KeyScopes scopes) {
    String ofTenant = QueryParameter.text("tenant", tenant);
    String ofKey = QueryParameter.text("key", key);
    List<String> tenants = ofTenant == null ? null : List.of(ofTenant);
    TimeRange period = TimeParameter.between("created", createdAfter, createdBefore);
    return new RecordFilter(
        tenants == null && ofKey != null ? scopes.all() : tenants,
        ofKey,
        QueryParameter.name("state", state, StoredRecord.State.class),
        period.after(),
        period.before());
  }
}
