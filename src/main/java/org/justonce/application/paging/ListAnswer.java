package org.justonce.application.paging;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.ws.rs.core.HttpHeaders;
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

/** A page of a list, as the API answers it. */
public final class ListAnswer {

  private ListAnswer() {}

  /**
   * 200 with the items, and the place of the next page if there is one.
   *
   * @param request whose filters the link to the next page repeats
   * @param found the items of the page and, if there are more, at least one behind them
   * @param limit how many a page has at most
   * @param json how the API shows an item
   * @param cursor the value of {@code after} for the page behind an item
   */
  public static <V> Response of(
      UriInfo request,
      List<V> found,
      int limit,
      Function<V, JsonObject> json,
      Function<V, String> cursor) {
    boolean more = found.size() > limit;
    List<V> items = more ? found.subList(0, limit) : found;
    var array = JSON.createArrayBuilder();
    items.forEach(item -> array.add(json.apply(item)));
    Response.ResponseBuilder answer =
        Response.ok(JSON.createObjectBuilder().add("items", array).build());
    if (more) {
      String place = next(request.getRequestUri(), limit, cursor.apply(items.get(limit - 1)));
      answer.header(HttpHeaders.LINK, "<" + place + ">; rel=\"next\"");
    }
    return answer.build();
  }

  /** Without scheme and host: what a caller says of them is not repeated. */
  static String next(URI request, int limit, String cursor) {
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
