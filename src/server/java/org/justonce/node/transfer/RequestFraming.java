package org.justonce.node.transfer;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.justonce.http.KeyHeader;
import org.justonce.platform.Log;

/**
 * Keeps a body from being parsed as the next request, if a proxy and the server disagree on its
 * length. HTTP/2 is exempt: it frames bodies itself, and a server may report the length twice.
 *
 * <p>Source: RFC 9112, sections 6.1, 6.3 and 9.6.
 */
public final class RequestFraming {

  private static final Log LOG = Log.of(RequestFraming.class);

  /** A server may let a longer number overflow. */
  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

  private static final Pattern LENGTH_HEADER =
      Pattern.compile("(?i)[\\r\\n][ \\t]*+content-length[ \\t]*+:");

  private RequestFraming() {}

  /**
   * Returns false if the request must be rejected: its {@code Content-Length} is malformed or
   * repeated, or comes with {@code Transfer-Encoding}. Where the end of the body cannot be checked,
   * the response closes the connection.
   */
  public static boolean check(HttpServletRequest request, HttpServletResponse response) {
    if (!isHttp1(request)) {
      return true;
    }
    List<String> lengths = Collections.list(request.getHeaders("Content-Length"));
    boolean isChunked = request.getHeader("Transfer-Encoding") != null;
    // Open Liberty lets the size of a chunk overflow.
    if (isChunked) {
      closeConnection(request, response);
    }
    try {
      Optional<String> head = ReceivedHead.of(request);
      if (head.isEmpty() && lengths.isEmpty() && !KeyHeader.isSafe(request.getMethod())) {
        closeConnection(request, response);
      }
      if (head.isPresent() && hasDoubtfulLength(head.get(), lengths.size())) {
        return false;
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.trace("Cannot read the head of the request", e);
      closeConnection(request, response);
    }
    return lengths.isEmpty()
        || (lengths.size() == 1 && !isChunked && LENGTH.matcher(lengths.getFirst()).matches());
  }

  /** Whether the server has dropped a length header, or has tolerated blanks around its name. */
  private static boolean hasDoubtfulLength(String head, int parsedCount) {
    List<String> names = LENGTH_HEADER.matcher(head).results().map(MatchResult::group).toList();
    return names.size() > parsedCount
        || !names.stream().allMatch("\ncontent-length:"::equalsIgnoreCase);
  }

  /** Also for a response that is sent before {@link #check} has run. */
  public static void closeConnection(HttpServletRequest request, HttpServletResponse response) {
    if (isHttp1(request)) {
      response.setHeader("Connection", "close");
    }
  }

  private static boolean isHttp1(HttpServletRequest request) {
    return request.getProtocol().startsWith("HTTP/1.");
  }
}
