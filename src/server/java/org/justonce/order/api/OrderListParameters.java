package org.justonce.order.api;

import jakarta.ws.rs.QueryParam;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.business.TenantScope;
import org.justonce.node.json.Nfc;
import org.justonce.node.paging.ListParameters;
import org.justonce.node.paging.TimeParameter;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.OrderStatus;
import org.justonce.order.query.OrderFilter;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/** The query parameters that the shop's and the admin API's lists of orders have in common. */
public class OrderListParameters {

  private static final String METADATA = "metadata.";
  private static final String EMAIL = "email";

  @QueryParam("status")
  String status;

  @QueryParam("reference")
  String reference;

  @QueryParam("overdue")
  String overdue;

  @QueryParam("owed")
  String owed;

  @QueryParam("from")
  String from;

  @QueryParam("to")
  String to;

  @QueryParam("limit")
  String limit;

  @QueryParam("after")
  String after;

  /** Only declares the parameter, which {@link #customerOf} reads. */
  @QueryParam(EMAIL)
  String email;

  /** Only declares the parameters with this prefix, which {@link #customerOf} reads. */
  @QueryParam(METADATA)
  String metadata;

  /** Reads the page, or throws a {@link ProblemException}: 400 {@code invalid-parameter}. */
  public ListParameters<OrderStatus> page() {
    return ListParameters.read(OrderStatus.class, status, limit, after);
  }

  /**
   * Reads the filter.
   *
   * @param query all query parameters of the request
   * @param providerRef null for any
   * @throws ProblemException 400 {@code invalid-parameter}; 422 {@code validation-failed} for an
   *     invalid customer
   */
  public OrderFilter filter(
      Map<String, List<String>> query, TenantScope tenant, String providerRef, TimeRange created) {
    TimeRange period = created.intersect(TimeParameter.period(from, to));
    return new OrderFilter(
        tenant,
        page().status(),
        Nfc.normalize(QueryParameter.text("reference", reference)),
        providerRef,
        period.after(),
        period.before(),
        QueryParameter.truth("overdue", overdue),
        QueryParameter.truth("owed", owed),
        customerOf(query));
  }

  /** A doubtful value is rejected, because ignoring it would show other customers' orders. */
  private static Map<String, String> customerOf(Map<String, List<String>> query) {
    Map<String, String> customer = new TreeMap<>();
    List<FieldError> errors = new ArrayList<>();
    for (String name : query.keySet()) {
      if (!name.equals(EMAIL) && !name.startsWith(METADATA)) {
        continue;
      }
      String key = name.equals(EMAIL) ? EMAIL : name.substring(METADATA.length());
      String value = query.get(name).getFirst().strip();
      if (key.equals(EMAIL) && value.contains(" ")) {
        errors.add(new FieldError(name, "form", "must have no space. Send a plus sign as %2B"));
      } else if (!customer.computeIfAbsent(key, _ -> value).equals(value)) {
        errors.add(new FieldError(name, "duplicate", "must have only one value"));
      }
    }
    if (!errors.isEmpty()) {
      throw new ProblemException(Problem.validation(errors));
    }
    return customer;
  }
}
