package org.justonce.admin.api;

import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.justonce.application.paging.QueryParameter;
import org.justonce.idempotency.RecordCursor;
import org.justonce.idempotency.RecordFilter;
import org.justonce.idempotency.StoredRecord;
import org.justonce.platform.PageLimit;
import org.justonce.security.KeyScopes;

/** The query parameters of the list of records. */
public class RecordSearch {

  @QueryParam("tenant")
  private String tenant;

  @QueryParam("key")
  private String key;

  @QueryParam("state")
  private String state;

  @QueryParam("createdAfter")
  private String createdAfter;

  @QueryParam("createdBefore")
  private String createdBefore;

  @QueryParam("limit")
  private String limit;

  @QueryParam("after")
  private String after;

  /** What is asked for. */
  public record Page(RecordFilter filter, RecordCursor after, int limit) {}

  /** Of the API, which fills it from the request. */
  public RecordSearch() {}

  /** What somebody has typed in; each may be null. */
  public RecordSearch(String tenant, String key, String state, String after, int limit) {
    this.tenant = tenant;
    this.key = key;
    this.state = state;
    this.after = after;
    this.limit = String.valueOf(limit);
  }

  /**
   * Reads them. A key without a tenant is looked for under each scope that there is, since the
   * index of the records begins with it.
   *
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  public Page read(KeyScopes scopes) {
    String ofTenant = QueryParameter.text("tenant", tenant);
    String ofKey = QueryParameter.text("key", key);
    List<String> tenants = ofTenant == null ? null : List.of(ofTenant);
    return new Page(
        new RecordFilter(
            tenants == null && ofKey != null ? scopes.all() : tenants,
            ofKey,
            QueryParameter.name("state", state, StoredRecord.State.class),
            QueryParameter.instant("createdAfter", createdAfter),
            QueryParameter.instant("createdBefore", createdBefore)),
        QueryParameter.cursor(after, RecordCursor::decode),
        PageLimit.read(limit));
  }
}
