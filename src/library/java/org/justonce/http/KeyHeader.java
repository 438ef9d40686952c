package org.justonce.http;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;

/** Which request header carries the idempotency key. */
@NodeSingleton
public class KeyHeader {

  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

  private final List<String> names;

  @Inject
  KeyHeader(
      @ConfigProperty(name = "justonce.idempotency.header-names", defaultValue = "Idempotency-Key")
          List<String> names) {
    this.names = names.stream().map(String::strip).toList();
  }

  /** The headers that may carry a key; the first that is present counts. */
  public List<String> names() {
    return names;
  }

  /** Whether a header of this name may carry a key. */
  boolean mayBe(String header) {
    return names.stream().anyMatch(header::equalsIgnoreCase);
  }

  /** The fields of the first configured header that the request has; empty when it has none. */
  public List<String> fields(HttpServletRequest request) {
    for (String name : names) {
      List<String> fields = Collections.list(request.getHeaders(name));
      if (!fields.isEmpty()) {
        return fields;
      }
    }
    return new ArrayList<>();
  }

  /** Whether a request with this method changes nothing, so that a key means nothing to it. */
  public static boolean isSafe(String method) {
    return SAFE_METHODS.contains(method);
  }

  /** Whether the request is keyed. */
  public boolean isPresent(HttpServletRequest request) {
    return !fields(request).isEmpty();
  }
}
