package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import java.util.function.BooleanSupplier;

/** Sets idempotency options on a request of the host, the application that embeds the library. */
public final class HostRequest {

  private HostRequest() {}

  /**
   * Lets the operation's work commit with any status below 500, as it does without a key. A
   * rejection that usually frees the key, such as 403, is stored if the operation has written,
   * because a retry would repeat the writes.
   *
   * @param status of the operation's response, before any filter
   * @param mayHaveWritten is called only for such a rejection
   */
  public static void keepWork(
      HttpServletRequest request, int status, BooleanSupplier mayHaveWritten) {
    ProtectedRequest state = ProtectedRequest.of(request);
    int sentStatus = state.servletOutput.map(output -> output.statusWith(status)).orElse(status);
    state.call.keepWork(
        ProtectedCalls.NOT_STORED.contains(sentStatus) && !mayHaveWritten.getAsBoolean());
  }
}
