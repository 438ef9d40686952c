package org.justonce.console;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import org.justonce.http.RequestBody;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.ConsoleAnswer;
import org.justonce.security.CurrentCaller;

/**
 * Receives the whole body of a console request, before the request takes a permit or reaches Faces.
 * So a slow browser holds nothing but its thread, and a form that broke off is never submitted.
 */
@ApplicationScoped
class FormReceiver {

  private static final String UPLOAD_PAGE = "/admin/product-import.xhtml";

  /** Anybody may send the login form, and parsing takes many times its size in memory. */
  private static final int MAX_ANONYMOUS_BYTES = 64 * 1024;

  @Inject private RequestBody requestBody;

  /** Returns false if the body is unusable. An error page has been sent then. */
  boolean receive(HttpServletRequest request, HttpServletResponse response) throws IOException {
    try {
      if (isMultipart(request)) {
        receiveUpload(request);
      } else if (requestBody.asSent(request).length > MAX_ANONYMOUS_BYTES
          && CurrentCaller.of(request).isEmpty()) {
        throw new ProblemException(CommonProblem.PAYLOAD_TOO_LARGE, "The form is too large.");
      }
      request.getParameterMap();
      return true;
    } catch (ProblemException e) {
      if (request.getProtocol().startsWith("HTTP/1.")) {
        response.setHeader("Connection", "close");
      }
      ConsoleAnswer.page(
          request,
          response,
          e.problem().status(),
          "The form cannot be read",
          e.problem().detail()
              + " Nothing was changed. Open the page again and send the form from there.");
      return false;
    }
  }

  private static boolean isMultipart(HttpServletRequest request) {
    return Objects.toString(request.getContentType(), "")
        .toLowerCase(Locale.ROOT)
        .contains("multipart/");
  }

  private static void receiveUpload(HttpServletRequest request) {
    if (!request.getServletPath().equals(UPLOAD_PAGE)) {
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, "This page takes no file.");
    }
    try {
      request.getParts();
    } catch (IllegalStateException e) {
      throw new ProblemException(CommonProblem.PAYLOAD_TOO_LARGE, "A file may have up to 100 MB.");
    } catch (IOException | ServletException e) {
      throw new ProblemException(CommonProblem.UNREADABLE_BODY, "The file did not arrive whole.");
    }
  }
}
