package org.example.bank;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.example.notes.WriterFilter;

/** The bank's JAX-RS providers. The request header {@code Filter} selects their behaviour. */
public final class BankFilters {
  private BankFilters() {}

  private static boolean isSelectedByHeader(String name, ContainerRequestContext request) {
    return name.equals(request.getHeaderString("Filter"));
  }

  private static String customerFromIdempotencyKey(ContainerRequestContext request) {
    return request.getHeaderString("Idempotency-Key");
  }

  /** Logs the caller in, at the default filter priority. */
  @Provider
  public static class Login implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) {

      if (isSelectedByHeader("login", request)) {
        request.setSecurityContext(new WriterFilter.Writer("ann"));
      }
    }
  }

  /** Runs after other filters, and books a fee or checks a version. A replay must skip it. */
  @Provider
  @ApplicationScoped
  @Priority(Priorities.USER + 100)
  public static class Late implements ContainerRequestFilter {
    @Inject private Accounts accounts;

    @Override
    public void filter(ContainerRequestContext request) {
      if (isSelectedByHeader("fee", request)) {
        accounts.book(customerFromIdempotencyKey(request), "fee");
      } else if (isSelectedByHeader("if-match", request)
          && accounts.find(customerFromIdempotencyKey(request) + "-a").getVersion() != 1) {
        request.abortWith(Response.status(412).build());
      }
    }
  }

  /** Changes or audits responses. */
  @Provider
  @ApplicationScoped
  @Priority(Priorities.HEADER_DECORATOR)
  public static class Responses implements ContainerResponseFilter {
    @Inject private Accounts accounts;

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
      request.setProperty("filter", String.valueOf(request.getHeaderString("Filter")));
      if (isSelectedByHeader("envelope", request)) {
        response.setEntity(
            Map.of("data", response.getEntity()),
            new Annotation[0],
            MediaType.APPLICATION_JSON_TYPE);
      } else if (isSelectedByHeader("accepted", request)) {
        response.setStatus(202);
      } else if (isSelectedByHeader("audit", request)) {
        accounts.book(customerFromIdempotencyKey(request), "audit " + response.getStatus());
      } else if (isSelectedByHeader("outer-error", request)) {
        response.setStatus(503);
      } else if (isSelectedByHeader("outer-rejection", request)) {
        response.setStatus(409);
      }
    }
  }

  /** Changes responses before any filter with a usual priority does. */
  @Provider
  @Priority(Priorities.USER + 50)
  public static class InnerResponses implements ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
      if (isSelectedByHeader("inner-error", request)) {
        response.setStatus(503);
      } else if (isSelectedByHeader("inner-not-found", request) && response.getStatus() == 403) {
        response.setStatus(404);
      }
    }
  }

  /** Changes responses at the default priority. */
  @Provider
  public static class DefaultResponses implements ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
      if (isSelectedByHeader("default-error", request)) {
        response.setStatus(503);
      }
    }
  }

  /** Compresses the response body, or writes a prefix before it. */
  @Provider
  @Priority(Priorities.ENTITY_CODER)
  public static class Coder implements WriterInterceptor {
    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
      if ("gzip".equals(context.getProperty("filter"))) {
        context.getHeaders().putSingle("Content-Encoding", "gzip");
        GZIPOutputStream gzip = new GZIPOutputStream(context.getOutputStream());
        context.setOutputStream(gzip);
        context.proceed();
        gzip.finish();
        return;
      }
      if ("prefix".equals(context.getProperty("filter"))) {
        context.getOutputStream().write("while(1);".getBytes(StandardCharsets.UTF_8));
      }
      context.proceed();
    }
  }

  /** Writes a prefix before the body, inside all interceptors with a usual priority. */
  @Provider
  @Priority(Priorities.USER + 50)
  public static class InnerCoder implements WriterInterceptor {
    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
      if ("inner-prefix".equals(context.getProperty("filter"))) {
        context.getOutputStream().write("for(;;);".getBytes(StandardCharsets.UTF_8));
      }
      context.proceed();
    }
  }
}
