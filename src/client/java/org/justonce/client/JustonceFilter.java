package org.justonce.client;

import static java.util.Objects.requireNonNull;

import jakarta.annotation.Priority;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Providers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Set;

/**
 * Lets a Jakarta REST client or a MicroProfile Rest Client send as {@link JustonceClient#send(
 * HttpRequest)} does. Register this class or a subclass, not an instance: Jersey gives an instance
 * no access to the entity providers.
 *
 * <p>The caller gets the response if the request is done or rejected. Otherwise it gets {@link
 * NotDoneException} or {@link OutcomeUnknownException}.
 *
 * <p>Jakarta REST has no way to repeat a request, and some of its transports repeat one silently.
 * So this filter runs last, writes the entity once, and sends the bytes itself. The other request
 * filters, the entity providers and the response filters run once for each call. Writer
 * interceptors do not run. Timeouts, TLS and proxy are those of the {@link JustonceClient}.
 */
@Priority(Integer.MAX_VALUE)
public class JustonceFilter implements ClientRequestFilter {

  /** The JDK's HTTP client sets these headers itself. */
  private static final Set<String> TRANSPORT_HEADERS =
      Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

  private final JustonceClient client;

  @Context private Providers providers;

  /** Makes a filter with the default settings. All such filters share their connections. */
  public JustonceFilter() {
    this(DefaultClientHolder.CLIENT);
  }

  /**
   * Makes a filter with your settings. The subclass needs a public constructor without parameters,
   * and {@code @Priority(Integer.MAX_VALUE)} so that it runs last.
   *
   * @param client sends the requests
   */
  protected JustonceFilter(JustonceClient client) {
    this.client = requireNonNull(client);
  }

  /**
   * Sends the request, and ends the filter chain with the response.
   *
   * @throws OutcomeUnknownException if the request may have taken effect
   * @throws NotDoneException if the client gave up, and no attempt can have had an effect
   * @throws IOException if the entity cannot be written; nothing is sent
   */
  @Override
  public void filter(ClientRequestContext context) throws IOException {
    Outcome outcome = client.send(toHttpRequest(context));
    context.abortWith(
        switch (outcome.kind()) {
          case DONE, REFUSED -> toRestResponse(outcome.response().orElseThrow());
          case NOT_DONE -> throw new NotDoneException(outcome);
          case UNKNOWN -> throw new OutcomeUnknownException(outcome);
        });
  }

  private HttpRequest toHttpRequest(ClientRequestContext context) throws IOException {
    // Write the entity first, since its writer may add headers.
    HttpRequest.Builder request =
        HttpRequest.newBuilder(context.getUri())
            .method(
                context.getMethod(),
                context.hasEntity()
                    ? HttpRequest.BodyPublishers.ofByteArray(serializeEntity(context))
                    : HttpRequest.BodyPublishers.noBody());
    context
        .getStringHeaders()
        .forEach(
            (name, values) -> {
              if (!TRANSPORT_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> request.header(name, value));
              }
            });
    return request.build();
  }

  // The cast is safe, because the writer is looked up by the entity's own class.
  @SuppressWarnings("unchecked")
  private byte[] serializeEntity(ClientRequestContext context) throws IOException {
    if (providers == null) {
      throw new ProcessingException(
          "Register " + getClass().getName() + " by its class, not as an instance");
    }
    Class<Object> type = (Class<Object>) context.getEntityClass();
    MediaType mediaType =
        context.getMediaType() == null ? MediaType.WILDCARD_TYPE : context.getMediaType();
    MessageBodyWriter<Object> writer =
        providers.getMessageBodyWriter(
            type, context.getEntityType(), context.getEntityAnnotations(), mediaType);
    if (writer == null) {
      throw new ProcessingException("No writer for " + type.getName() + " as " + mediaType);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    writer.writeTo(
        context.getEntity(),
        type,
        context.getEntityType(),
        context.getEntityAnnotations(),
        mediaType,
        context.getHeaders(),
        bytes);
    return bytes.toByteArray();
  }

  private static Response toRestResponse(HttpResponse<byte[]> response) {
    Response.ResponseBuilder builder = Response.status(response.statusCode());
    if (response.body().length > 0) {
      builder.entity(new ByteArrayInputStream(response.body()));
    }
    response
        .headers()
        .map()
        .forEach(
            (name, values) -> {
              // HTTP/2 has pseudo-headers, such as ":status".
              if (!name.startsWith(":")) {
                values.forEach(value -> builder.header(name, value));
              }
            });
    return builder.build();
  }

  /** Creates the default client on first use, since an HTTP client starts a thread. */
  private static final class DefaultClientHolder {
    static final JustonceClient CLIENT = JustonceClient.create();
  }
}
