package org.justonce.endpoint;

import jakarta.json.JsonObject;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.justonce.node.paging.TextCursor;
import org.justonce.paging.PageLimit;
import org.justonce.paging.PageResponse;
import org.justonce.paging.QueryParameter;
import org.justonce.sql.Identifiers;

/** The paging parameters of the webhook API's lists: the page size and the cursor. */
public class PageQuery {

  @QueryParam("limit")
  private String limit;

  @QueryParam("after")
  private String after;

  @Context private UriInfo uri;

  <V> Response respond(
      BiFunction<String, Integer, List<V>> pageLoader,
      Function<V, JsonObject> json,
      Function<V, String> id) {
    int size = PageLimit.read(limit);
    String cursor =
        QueryParameter.cursor(
            after, text -> TextCursor.decode(text).filter(Identifiers::isWellFormed));
    return PageResponse.of(
        uri,
        pageLoader.apply(cursor, size + 1),
        size,
        json,
        last -> TextCursor.encode(id.apply(last)));
  }
}
