package org.justonce.paging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;

/** Builds the API response for one page of a list. */
public final class PageResponse {

  private PageResponse() {}

  /**
   * Returns 200 with the items, and a {@code Link} header if there is a next page.
   *
   * @param request the current request, whose filters the link repeats
   * @param rows the items of the page, and at least one extra item if there is a next page
   * @param limit the page size
   * @param json converts an item to JSON
   * @param cursor gives the value of {@code after} for the page that follows an item
   */
  public static <V> Response of(
      UriInfo request,
      List<V> rows,
      int limit,
      Function<V, JsonObject> json,
      Function<V, String> cursor) {
    return withFields(JSON.createObjectBuilder(), request, rows, limit, json, cursor);
  }

  /** As {@link #of}, with other fields before the items. */
  public static <V> Response withFields(
      JsonObjectBuilder fields,
      UriInfo request,
      List<V> rows,
      int limit,
      Function<V, JsonObject> json,
      Function<V, String> cursor) {
    boolean hasMore = rows.size() > limit;
    List<V> items = hasMore ? rows.subList(0, limit) : rows;
    var array = JSON.createArrayBuilder();
    items.forEach(item -> array.add(json.apply(item)));
    // As bytes, the page that waits for a slow caller is small, and its size is known.
    byte[] body = fields.add("items", array).build().toString().getBytes(StandardCharsets.UTF_8);
    Response.ResponseBuilder response = Response.ok(body, MediaType.APPLICATION_JSON_TYPE);
    if (hasMore) {
      String nextUri =
          nextPageUri(request.getRequestUri(), limit, cursor.apply(items.get(limit - 1)));
      response.header(HttpHeaders.LINK, "<" + nextUri + ">; rel=\"next\"");
    }
    return response.build();
  }

  /** The link to the next page. It omits scheme and host, which the caller could forge. */
  static String nextPageUri(URI request, int limit, String cursor) {
    StringJoiner query =
        new StringJoiner("&", request.getRawPath().replaceFirst("^/+", "/") + "?", "");
    for (String pair : Objects.toString(request.getRawQuery(), "").split("&", -1)) {
      String name = URLDecoder.decode(pair.split("=", 2)[0], StandardCharsets.UTF_8);
      if (!Set.of("", "limit", "after").contains(name)) {
        query.add(pair);
      }
    }
    return URI.create(query.add("limit=" + limit).add("after=" + cursor).toString())
        .toASCIIString();
  }
}
