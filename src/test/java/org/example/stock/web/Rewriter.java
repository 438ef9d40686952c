package org.example.stock.web;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.justonce.platform.Problem;

/**
 * A filter and interceptor that rewrites responses. The request header {@code Rewrite} names each
 * change and the subclass that makes it, for example {@code Usual.ENVELOPE}. The header {@code
 * Status-Usual} makes that subclass set a status.
 */
public abstract class Rewriter implements ContainerResponseFilter, WriterInterceptor {

  /** A change to a response. */
  public enum Change {
    ENVELOPE, // Wraps the entity in a JSON object.
    STATUS, // Changes the status code.
    ETAG, // Sets a random ETag.
    DROP_BODY,
    REPLACE_ENTITY,
    PREFIX, // Writes random text before the entity.
    WRITE_ALONE, // Writes random text instead of the entity.
    CAST_ENTITY, // Fails as a cast would if the entity has been replaced by a byte array.
    GZIP,
    SIGN // Adds a header with a hash of the body.
  }

  /** Rewrites the response after all other rewriters. */
  @Provider
  @Priority(0)
  public static class Outermost extends Rewriter
      implements ContainerResponseFilter, WriterInterceptor {}

  /** Rewrites at the priority of content encoders such as gzip. */
  @Provider
  @Priority(Priorities.ENTITY_CODER)
  public static class Coder extends Rewriter
      implements ContainerResponseFilter, WriterInterceptor {}

  /** Rewrites at the default priority. */
  @Provider
  public static class Usual extends Rewriter
      implements ContainerResponseFilter, WriterInterceptor {}

  /** Rewrites the response before all other rewriters. */
  @Provider
  @Priority(Priorities.USER + 1000)
  public static class Inner extends Rewriter
      implements ContainerResponseFilter, WriterInterceptor {}

  private String name() {
    return getClass().getName().split("\\$", -1)[1];
  }

  private Optional<Change> changeIn(Object header) {
    return Stream.of(Change.values())
        .filter(change -> String.valueOf(header).contains(name() + "." + change))
        .findFirst();
  }

  private static String nonce() {
    return "nonce-" + UUID.randomUUID();
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    request.setProperty("rewrite", String.valueOf(request.getHeaderString("Rewrite")));
    changeIn(request.getProperty("rewrite")).ifPresent(change -> filter(change, response));
    Optional.ofNullable(request.getHeaderString("Status-" + name()))
        .ifPresent(status -> response.setStatus(Integer.parseInt(status)));
  }

  private static void filter(Change change, ContainerResponseContext response) {
    response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
    switch (change) {
      case ENVELOPE ->
          response.setEntity(
              envelope(response.getEntity()), new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
      case STATUS ->
          response.setStatus(
              response.getStatus() == 201 ? 202 : response.getStatus() < 400 ? 200 : 418);
      case ETAG -> response.getHeaders().putSingle("ETag", new EntityTag(nonce()));
      case DROP_BODY -> response.setEntity(null);
      default -> {}
    }
  }

  private static Map<String, Object> envelope(Object entity) {
    Object data = entity instanceof Problem problem ? problem.type().code() : entity;
    return new TreeMap<>(Map.of("data", Objects.requireNonNullElse(data, ""), "trace", nonce()));
  }

  @Override
  public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
    Optional<Change> change = changeIn(context.getProperty("rewrite"));
    if (change.isPresent()) {
      write(change.get(), context);
    } else {
      context.proceed();
    }
  }

  private static void write(Change change, WriterInterceptorContext context) throws IOException {
    OutputStream originalStream = context.getOutputStream();
    switch (change) {
      case REPLACE_ENTITY -> {
        context.setEntity(nonce().getBytes(StandardCharsets.UTF_8));
        context.setType(byte[].class);
        context.setGenericType(byte[].class);
      }
      case PREFIX, WRITE_ALONE -> {
        originalStream.write(nonce().getBytes(StandardCharsets.UTF_8));
        originalStream.flush();
      }
      case CAST_ENTITY -> {
        if (context.getEntity() instanceof byte[]) {
          throw new ClassCastException("No operation returns bytes");
        }
      }
      case GZIP -> {
        context.getHeaders().putSingle("Content-Encoding", "gzip");
        context.setOutputStream(new GZIPOutputStream(originalStream));
      }
      case SIGN -> context.setOutputStream(new ByteArrayOutputStream());
      default -> {}
    }
    OutputStream currentStream = context.getOutputStream();
    if (change != Change.WRITE_ALONE) {
      context.proceed();
    }
    if (change == Change.GZIP) {
      ((GZIPOutputStream) currentStream).finish();
    } else if (change == Change.SIGN) {
      byte[] body = ((ByteArrayOutputStream) currentStream).toByteArray();
      context.getHeaders().putSingle("Signature", "nonce-" + UUID.nameUUIDFromBytes(body));
      originalStream.write(body);
    }
    context.setOutputStream(originalStream);
  }
}
