package org.justonce.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.justonce.log.CallContext;
import org.justonce.log.TraceContext;

/**
 * The context of a request, from its headers: {@code X-Request-ID}, {@code traceparent} and {@code
 * tracestate}. What a caller has not sent well-formed is made anew.
 */
public final class RequestContext {

  /** The header by which caller and log name a request. */
  public static final String REQUEST_ID = "X-Request-ID";

  private static final String ATTRIBUTE = RequestContext.class.getName();
  private static final Pattern REQUEST_ID_FORM = Pattern.compile("[A-Za-z0-9._~:/@-]{1,128}");

  private RequestContext() {}

  /**
   * The context of the request, the same at each call. The answer gets the headers that all answers
   * have: the request's id as {@code X-Request-ID}, and that its type is not to be guessed.
   */
  public static CallContext of(
      HttpServletRequest request, HttpServletResponse response, KeyHeader keyHeader) {
    CallContext context = (CallContext) request.getAttribute(ATTRIBUTE);
    if (context == null) {
      context = read(request, keyHeader);
      request.setAttribute(ATTRIBUTE, context);
    }
    mark(response, context.requestId());
    return context;
  }

  public static void mark(HttpServletResponse response, String requestId) {
    response.setHeader(REQUEST_ID, requestId);
    response.setHeader("X-Content-Type-Options", "nosniff");
  }

  private static CallContext read(HttpServletRequest request, KeyHeader keyHeader) {
    String sent = only(request, REQUEST_ID);
    boolean isTaken = sent != null && REQUEST_ID_FORM.matcher(sent).matches();
    String parent = only(request, TraceContext.PARENT);
    return CallContext.ofRequest(
        isTaken ? sent : HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
        // A request id that is also the idempotency key must not be logged in clear.
        isTaken && keyHeader.mayBe(REQUEST_ID),
        parent,
        parent == null ? null : joined(request, TraceContext.STATE));
  }

  /** The header's value; null when it is not there once. */
  private static String only(HttpServletRequest request, String name) {
    Enumeration<String> values = request.getHeaders(name);
    if (!values.hasMoreElements()) {
      return null;
    }
    String first = values.nextElement();
    return values.hasMoreElements() ? null : first;
  }

  private static String joined(HttpServletRequest request, String name) {
    return String.join(",", Collections.list(request.getHeaders(name)));
  }
}
