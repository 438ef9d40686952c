package org.justonce.admin.api;

import jakarta.ws.rs.core.UriBuilder;

/** Path and query of the next page of a search, with the parameters that narrow it. */
final class NextLink {

  private final UriBuilder uri;

  private NextLink(String path) {
    this.uri = UriBuilder.fromPath(path);
  }

  static NextLink to(String path) {
    return new NextLink(path);
  }

  /** With a parameter, unless it is null or empty. */
  NextLink with(String name, String value) {
    if (value != null && !value.isEmpty()) {
      uri.queryParam(name, "{" + name + "}").resolveTemplate(name, value);
    }
    return this;
  }

  /** Behind the item to which the cursor leads. */
  String behind(String cursor, int limit) {
    return uri.queryParam("limit", limit).queryParam("after", cursor).build().toString();
  }
}
