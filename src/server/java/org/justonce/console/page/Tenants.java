package org.justonce.console.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.justonce.inquiry.TenantList;
import org.justonce.security.CurrentCaller;

/** Supplies the tenants to the filters and columns of an operator who sees them all. */
@Named("tenants")
@RequestScoped
public class Tenants {

  private static final int MAX_CHOICES = 30;

  @Inject private TenantList tenantList;

  private List<String> choices;
  private Boolean isSeveral;

  /** Returns the choices of the filter, or none if there are too many to choose from. */
  public List<String> getChoices() {
    if (choices == null) {
      SortedSet<String> names = new TreeSet<>(tenantList.withOrders(MAX_CHOICES + 1));
      names.addAll(tenantList.withApiKeys(MAX_CHOICES + 1));
      choices = names.size() > MAX_CHOICES ? List.of() : List.copyOf(names);
    }
    return choices;
  }

  /** Whether the operator sees orders of several tenants, so that a list must name them. */
  public boolean isSeveral() {
    if (isSeveral == null) {
      isSeveral = CurrentCaller.scope().isAll() && tenantList.withOrders(2).size() > 1;
    }
    return isSeveral;
  }
}
