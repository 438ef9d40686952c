package org.justonce.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.justonce.node.Version;

/** What holds for all answers of the console, and its plain page for when there is no other. */
public final class ConsoleAnswer {

  /** Of the page below; Faces gives its own pages theirs, with a nonce for their scripts. */
  private static final String POLICY =
      "default-src 'none'; style-src 'self'; img-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en"><head><meta charset="UTF-8"><meta name="viewport" content="width=device-width, initial-scale=1">
      <meta name="color-scheme" content="light dark"><title>%1$s · Justonce</title>
      <link rel="stylesheet" href="%3$s/jakarta.faces.resource/console.css.xhtml?ln=console&amp;release=%4$s"></head>
      <body class="alone"><main><p class="brand">Justonce</p><h1>%1$s</h1><p>%2$s</p><p><a href="%3$s/admin/index.xhtml">Overview</a></p></main></body></html>
      """;

  private static final int MAX_HEADER_LENGTH = 2_000;

  private ConsoleAnswer() {}

  /** Headers that keep other sites out, and pages out of caches. */
  public static void protect(HttpServletRequest request, HttpServletResponse response) {
    response.setHeader("X-Frame-Options", "DENY");
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setHeader("Referrer-Policy", "same-origin");
    if (request.getServletPath().startsWith("/admin")) {
      response.setHeader("Cache-Control", "no-store");
    }
  }

  /**
   * Writes a page that needs nothing else; the response must not be committed.
   *
   * @param title what has happened, without markup
   * @param text what to do, without markup
   */
  public static void page(
      HttpServletRequest request,
      HttpServletResponse response,
      int status,
      String title,
      String text)
      throws IOException {
    response.resetBuffer();
    protect(request, response);
    response.setStatus(status);
    response.setHeader("Content-Security-Policy", POLICY);
    response.setContentType("text/html;charset=UTF-8");
    response
        .getWriter()
        .write(PAGE.formatted(title, text, request.getContextPath(), Version.NUMBER));
    // WildFly would put its own page in the place of a refused login's
    response.flushBuffer();
  }

  /** As {@link #page}: 503, since the database does not answer. */
  public static void unavailable(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setHeader("Retry-After", "1");
    page(
        request,
        response,
        HttpServletResponse.SC_SERVICE_UNAVAILABLE,
        "The database does not respond",
        "Try again in a moment. If you were changing something, check first whether it was saved.");
  }

  /**
   * A page that goes on by itself. After a redirect the browser would keep back the session's
   * cookie, or refuse to leave a form's site. A long address stands in the page and not in a
   * header, because nginx by default allows 4 KB for all headers.
   */
  public static void leadTo(
      HttpServletRequest request, HttpServletResponse response, String title, String address)
      throws IOException {
    String text = "One moment, please.";
    if (address.length() <= MAX_HEADER_LENGTH) {
      response.setHeader("Refresh", "0; url=" + address);
    } else {
      text += "<meta http-equiv=\"refresh\" content=\"0; url=" + escaped(address) + "\">";
    }
    page(request, response, HttpServletResponse.SC_OK, title, text);
  }

  /** As {@link #page}: 403. */
  public static void forbidden(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    page(
        request,
        response,
        HttpServletResponse.SC_FORBIDDEN,
        "Your role does not allow this",
        "Nothing was changed.");
  }

  static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }
}
