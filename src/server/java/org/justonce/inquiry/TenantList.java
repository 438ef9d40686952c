package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;

/** Lists tenants by name, at the cost of one index lookup for each. Transaction: required. */
@ApplicationScoped
@Transactional
public class TenantList {

  @Inject private Database database;

  public List<String> withOrders(int limit) {
    return distinctIn("customer_order", limit);
  }

  public List<String> withApiKeys(int limit) {
    return distinctIn("api_key", limit);
  }

  private List<String> distinctIn(String table, int limit) {
    UnaryOperator<String> next =
        last ->
            new ListQuery("SELECT tenant FROM " + table)
                .orderBy("tenant")
                .after(last)
                .firstRow(database, row -> row.getString(1))
                .orElse(null);
    return Stream.iterate(next.apply(""), Objects::nonNull, next).limit(limit).toList();
  }
}
