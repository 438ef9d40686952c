package org.justonce.admin.api;

import jakarta.ws.rs.QueryParam;
import org.justonce.accounting.journal.JournalSelection;
import org.justonce.paging.QueryParameter;
import org.justonce.security.CurrentCaller;

/** The query parameters that select journal entries. The container fills them from the request. */
public class JournalSearch {

  @QueryParam("from")
  private String from;

  @QueryParam("to")
  private String to;

  @QueryParam("tenant")
  private String tenant;

  @QueryParam("provider")
  private String provider;

  @QueryParam("currency")
  private String currency;

  @QueryParam("kind")
  private String kind;

  @QueryParam("allocated")
  private String allocated;

  @QueryParam("category")
  private String category;

  @QueryParam("valueFrom")
  private String valueFrom;

  @QueryParam("valueTo")
  private String valueTo;

  @QueryParam("after")
  private String after;

  JournalSelection selection() {
    return JournalSelection.read(
        name ->
            switch (name) {
              case "from" -> from;
              case "to" -> to;
              case "provider" -> provider;
              case "currency" -> currency;
              case "kind" -> kind;
              case "allocated" -> allocated;
              case "category" -> category;
              case "valueFrom" -> valueFrom;
              case "valueTo" -> valueTo;
              case "after" -> after;
              default -> throw new IllegalArgumentException(name);
            },
        CurrentCaller.tenantFilter(QueryParameter.text("tenant", tenant)));
  }
}
