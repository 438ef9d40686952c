package org.justonce.order.api;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.justonce.platform.LockedRows;

/** Tells admission which products a request names. */
@OfOrder
@Provider
@ApplicationScoped
@Priority(Priorities.HEADER_DECORATOR)
public class OrderedProductsFilter implements ContainerRequestFilter {

  private static final Pattern SKU = Pattern.compile("\"sku\"\\s*:\\s*\"([^\"]{1,255})\"");
  private static final int MOST = 100;

  @Context private HttpServletRequest request;

  @Override
  public void filter(ContainerRequestContext context) {
    LockedRows.announce(request, () -> skus(context));
  }

  private static Set<String> skus(ContainerRequestContext context) {
    if (!(context.getEntityStream() instanceof ByteArrayInputStream body)) {
      return Set.of();
    }
    String text = new String(body.readAllBytes(), StandardCharsets.ISO_8859_1);
    body.reset();
    return SKU.matcher(text)
        .results()
        .limit(MOST)
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }
}
