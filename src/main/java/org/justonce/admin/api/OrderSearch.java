package org.justonce.admin.api;

import jakarta.ws.rs.QueryParam;
import java.util.function.Function;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.application.paging.ListCursor;
import org.justonce.application.paging.QueryParameter;
import org.justonce.order.OrderStatus;
import org.justonce.order.query.OrderFilter;
import org.justonce.platform.PageLimit;

/** The query parameters of the list of orders. */
public class OrderSearch {

  @QueryParam("tenant")
  private String tenant;

  @QueryParam("status")
  private String status;

  @QueryParam("reference")
  private String reference;

  @QueryParam("providerRef")
  private String providerRef;

  @QueryParam("createdAfter")
  private String createdAfter;

  @QueryParam("createdBefore")
  private String createdBefore;

  @QueryParam("overdue")
  private String overdue;

  @QueryParam("owed")
  private String owed;

  @QueryParam("limit")
  private String limit;

  @QueryParam("after")
  private String after;

  /** What is asked for. */
  public record Page(OrderFilter filter, ListCursor after, int limit) {}

  /** Of the API, which fills it from the request. */
  public OrderSearch() {}

  /** With these values; each may be null. */
  OrderSearch(
      String tenant,
      String status,
      String reference,
      String providerRef,
      String createdAfter,
      String createdBefore,
      String after,
      int limit) {
    this.tenant = tenant;
    this.status = status;
    this.reference = reference;
    this.providerRef = providerRef;
    this.createdAfter = createdAfter;
    this.createdBefore = createdBefore;
    this.after = after;
    this.limit = String.valueOf(limit);
  }

  /**
   * Reads them.
   *
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  Page read(Function<String, TenantScope> tenants) {
    return new Page(
        new OrderFilter(
            tenants.apply(QueryParameter.text("tenant", tenant)),
            QueryParameter.name("status", status, OrderStatus.class),
            Nfc.normalize(QueryParameter.text("reference", reference)),
            QueryParameter.text("providerRef", providerRef),
            QueryParameter.instant("createdAfter", createdAfter),
            QueryParameter.instant("createdBefore", createdBefore),
            Boolean.TRUE.equals(QueryParameter.truth("overdue", overdue)),
            Boolean.TRUE.equals(QueryParameter.truth("owed", owed))),
        QueryParameter.cursor(after, ListCursor::decode),
        PageLimit.read(limit));
  }
}
