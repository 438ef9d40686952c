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
 * <p>The caller gets the response if the request is done or refused. Otherwise it gets {@link
 * NotDoneException} or {@link OutcomeUnknownException}.
 *
 * <p>Jakarta REST has no way to repeat a request, and some of its transports repeat one in secret.
 * So this filter runs last, writes the entity once, and sends the bytes itself. The other request
 * filters, the entity providers and the response filters run once for each call. Writer
 * interceptors do not run. Timeouts, TLS and proxy are those of the {@link JustonceClient}.
 */
@Priority(Integer.MAX_VALUE)
public class JustonceFilter implements ClientRequestFilter {

  /** The JDK sets these itself. */
  private static final Set<String> OF_TRANSPORT =
      Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

  private final JustonceClient client;

  @Context private Providers providers;

  /** Makes a filter with the default settings. All such filters share their connections. */
  public JustonceFilter() {
    this(Shared.CLIENT);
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
   * Sends the request, and ends the filter chain with the answer.
   *
   * @throws OutcomeUnknownException if the request may have taken effect
   * @throws NotDoneException if the client gave up, and no try can have had an effect
   * @throws IOException if the entity cannot be written; nothing is sent
   */
  @Override
  public void filter(ClientRequestContext context) throws IOException {
    Outcome outcome = client.send(request(context));
    context.abortWith(
        switch (outcome.kind()) {
          case DONE, REFUSED -> response(outcome.response().orElseThrow());
          case NOT_DONE -> throw new NotDoneException(outcome);
          case UNKNOWN -> throw new OutcomeUnknownException(outcome);
        });
  }

  private HttpRequest request(ClientRequestContext context) throws IOException {
    // First the entity, since its writer may add headers.
    HttpRequest.Builder request =
        HttpRequest.newBuilder(context.getUri())
            .method(
                context.getMethod(),
                context.hasEntity()
                    ? HttpRequest.BodyPublishers.ofByteArray(entity(context))
                    : HttpRequest.BodyPublishers.noBody());
    context
        .getStringHeaders()
        .forEach(
            (name, values) -> {
              if (!OF_TRANSPORT.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> request.header(name, value));
              }
            });
    return request.build();
  }

  // The writer is looked up by the class of this very entity.
  @SuppressWarnings("unchecked")
  private byte[] entity(ClientRequestContext context) throws IOException {
    if (providers == null) {
      throw new ProcessingException(
          "Register " + getClass().getName() + " by its class, not as an instance");
    }
    Class<Object> type = (Class<Object>) context.getEntityClass();
    MediaType media =
        context.getMediaType() == null ? MediaType.WILDCARD_TYPE : context.getMediaType();
    MessageBodyWriter<Object> writer =
        providers.getMessageBodyWriter(
            type, context.getEntityType(), context.getEntityAnnotations(), media);
    if (writer == null) {
      throw new ProcessingException("No writer for " + type.getName() + " as " + media);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    writer.writeTo(
        context.getEntity(),
        type,
        context.getEntityType(),
        context.getEntityAnnotations(),
        media,
        context.getHeaders(),
        bytes);
    return bytes.toByteArray();
  }

  private static Response response(HttpResponse<byte[]> answer) {
    Response.ResponseBuilder response = Response.status(answer.statusCode());
    if (answer.body().length > 0) {
      response.entity(new ByteArrayInputStream(answer.body()));
    }
    answer
        .headers()
        .map()
        .forEach(
            (name, values) -> {
              // HTTP/2 has pseudo-headers, such as ":status".
              if (!name.startsWith(":")) {
                values.forEach(value -> response.header(name, value));
              }
            });
    return response.build();
  }

  /** Made on first use, since an HTTP client has a thread. */
  private static final class Shared {
    static final JustonceClient CLIENT = JustonceClient.create();
  }
}
