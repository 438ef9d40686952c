package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the pages of a list lead to one another. */
public final class Pages {

  private static final Pattern NEXT = Pattern.compile("<([^>]+)>; *rel=\"next\"");

  private Pages() {}

  /** Path and query of the next page, from the Link header of this one. */
  public static String next(String link) {
    Matcher next = NEXT.matcher(link);
    assertThat(next.find()).as(link).isTrue();
    URI uri = URI.create(next.group(1));
    return uri.getRawPath() + "?" + uri.getRawQuery();
  }

  /** Reads a list to its last page, and returns this string field of each entry. */
  public static List<String> collect(Api client, String firstPage, String field) {
    List<String> values = new ArrayList<>();
    String path = firstPage;
    while (path != null) {
      Answer page = client.get(path).send().assertStatus(200);
      page.items().forEach(item -> values.add(item.getString(field)));
      path = page.header("Link").map(Pages::next).orElse(null);
    }
    return values;
  }
}
