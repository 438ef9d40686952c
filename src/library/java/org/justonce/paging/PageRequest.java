package org.justonce.paging;

import jakarta.json.JsonObject;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The paging parameters of a list of the API, as a {@code BeanParam}. */
public class PageRequest {

  @QueryParam("limit")
  private String limit;

  @QueryParam("after")
  private String after;

  @Context private UriInfo uri;

  /**
   * Rejects a parameter that is neither for paging nor one of these, as it would filter nothing.
   */
  public void requireNoFiltersBut(String... filters) {
    List<String> known = Stream.concat(Stream.of(filters), Stream.of("limit", "after")).toList();
    if (!known.containsAll(uri.getQueryParameters().keySet())) {
      throw QueryParameter.invalid("This list takes only the parameters " + known + ".");
    }
  }

  /** Returns the cursor; null for the first page. See {@link QueryParameter#cursor}. */
  public <C> C after(Function<String, Optional<C>> decode) {
    return QueryParameter.cursor(after, decode);
  }

  /**
   * Checks the page size, reads the rows, and responds as {@link PageResponse#of} does.
   *
   * @param rows reads up to the given number of rows; one extra row reveals a next page
   */
  public <V> Response respond(
      IntFunction<List<V>> rows, Function<V, JsonObject> json, Function<V, String> cursor) {
    int size = PageLimit.read(limit);
    return PageResponse.of(uri, rows.apply(size + 1), size, json, cursor);
  }
}
