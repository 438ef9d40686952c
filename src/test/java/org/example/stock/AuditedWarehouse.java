package org.example.stock;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;

/** An EJB whose interceptor writes an audit row after each call, in the same transaction. */
@Stateless
@Interceptors(AuditedWarehouse.Audit.class)
public class AuditedWarehouse {

  @Inject private Items items;

  public Item add(String shelf, String name) {
    return items.add(shelf, name);
  }

  public static class Audit {

    @Inject private Finder itemStore;

    @AroundInvoke
    Object writeAuditRow(InvocationContext call) throws Exception {
      Object result = call.proceed();
      itemStore.persist(
          new Item((String) call.getParameters()[0], "journal " + call.getParameters()[1]));
      return result;
    }
  }
}
