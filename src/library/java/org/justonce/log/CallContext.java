package org.justonce.log;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.justonce.text.Sha256;

/**
 * What a thread is working on, a request, a message or a run of periodic work: what the log says of
 * it beside each line, and which trace it belongs to.
 *
 * <p>It is the thread's from {@link #enter} to {@link #leave}, and used by one thread at a time.
 * What nobody asks for, neither a line of the log nor something that is sent, is not worked out.
 */
public final class CallContext {

  /** Digits of a key's hash that the log shows. */
  private static final int DIGITS_OF_A_KEY = 16;

  private static final int MAX_VALUE_LENGTH = 255;

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private static final ThreadLocal<CallContext> CURRENT = new ThreadLocal<>();

  private final String requestId;
  private final boolean requestIdIsKey;
  private Supplier<TraceContext> received;
  private TraceContext trace;
  private String tenant;
  private String key;
  private String order;
  private String message;

  private CallContext(String requestId, boolean requestIdIsKey, Supplier<TraceContext> received) {
    this.requestId = requestId;
    this.requestIdIsKey = requestIdIsKey;
    this.received = received;
  }

  /**
   * Of a request.
   *
   * @param isKey whether the id is an idempotency key too, which the log shows as a hash only
   * @param traceparent as received; null for none, as the state
   */
  public static CallContext ofRequest(
      String requestId, boolean isKey, String traceparent, String tracestate) {
    return new CallContext(requestId, isKey, () -> TraceContext.received(traceparent, tracestate));
  }

  /** Of a message that came with this trace; null for none. */
  public static CallContext ofMessage(String traceparent, String tracestate) {
    return new CallContext(null, false, () -> TraceContext.received(traceparent, tracestate));
  }

  /** Of what this application does by itself. */
  public static CallContext ofWork() {
    return new CallContext(null, false, TraceContext::begin);
  }

  /** Of what this application does by itself about something of a known trace. */
  public static CallContext ofWork(TraceContext known) {
    return new CallContext(null, false, () -> known);
  }

  /** The thread's; where it has none, one that nobody else sees. */
  public static CallContext current() {
    CallContext current = CURRENT.get();
    return current == null ? ofWork() : current;
  }

  /**
   * Makes this the thread's, until {@link #leave}.
   *
   * @return what the thread had before, to be given to {@code leave}; null for nothing
   */
  public CallContext enter() {
    CallContext before = CURRENT.get();
    CURRENT.set(this);
    return before;
  }

  /** Gives the thread what it had before {@link #enter}. */
  public static void leave(CallContext before) {
    // null too: it keeps no class of the application, and costs less than removing the entry
    CURRENT.set(before);
  }

  /** Does the work with this as the thread's. */
  public void run(Runnable work) {
    CallContext before = enter();
    try {
      work.run();
    } finally {
      leave(before);
    }
  }

  /** As {@link #run}, with a result. */
  public <T> T call(Supplier<T> work) {
    CallContext before = enter();
    try {
      return work.get();
    } finally {
      leave(before);
    }
  }

  /** Notes whose call it is. */
  public CallContext tenant(String known) {
    tenant = known;
    return this;
  }

  /** Notes under which key it runs; the log shows a hash of it. */
  public CallContext key(String known) {
    key = known;
    return this;
  }

  /** Notes the id of the purchase order that the call is about. Only the order service sets it. */
  public CallContext order(String known) {
    order = known;
    return this;
  }

  /** Notes under which id a message or an inbound webhook came. */
  public CallContext message(String known) {
    message = known;
    return this;
  }

  /** The id by which the caller of a request can ask for it; null for what is no request. */
  public String requestId() {
    return requestId;
  }

  /** Its trace, with a parent-id that stands for this piece of work; the same at each call. */
  public TraceContext trace() {
    if (trace == null) {
      trace = received.get();
      received = null;
    }
    return trace;
  }

  /**
   * What the thread is working on, as {@code name=value} with blanks between; empty when that is
   * nothing. No value holds a blank, a bracket or an equals sign.
   */
  public static String fields() {
    CallContext current = CURRENT.get();
    return current == null ? "" : current.asFields();
  }

  private String asFields() {
    StringBuilder fields = new StringBuilder();
    append(fields, "request", requestIdIsKey ? hash(requestId) : requestId);
    append(fields, "tenant", tenant);
    append(fields, "key", key == null ? null : hash(key));
    append(fields, "order", order);
    append(fields, "message", message);
    append(fields, "trace", trace().traceId());
    return fields.toString();
  }

  private static void append(StringBuilder fields, String name, String value) {
    if (value == null) {
      return;
    }
    if (!fields.isEmpty()) {
      fields.append(' ');
    }
    fields.append(name).append('=');
    String cut = value.length() <= MAX_VALUE_LENGTH ? value : value.substring(0, MAX_VALUE_LENGTH);
    for (byte each : cut.getBytes(StandardCharsets.UTF_8)) {
      if (isPlain(each)) {
        fields.append((char) each);
      } else {
        fields.append('%').append(HEX.toHexDigits(each));
      }
    }
  }

  /** The others are percent-encoded, so that none ends the value or begins another field. */
  private static boolean isPlain(byte c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || c > 0 && "-._~:/@".indexOf(c) >= 0;
  }

  private static String hash(String text) {
    return Sha256.hex(text).substring(0, DIGITS_OF_A_KEY);
  }
}
