package org.justonce.node.http;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.justonce.problem.HtmlPage;

/** The landing page at {@code /}, which describes the service and links to its other pages. */
@WebServlet("")
public class LandingPage extends HttpServlet {

  private static final long serialVersionUID = 1L;

  /** The OpenAPI links have no context path, because the server itself serves those pages. */
  private static final String CONTENT =
      """
      <p>This server takes orders and payments, and each takes effect exactly once. A client can repeat a request with \
      the same idempotency key and gets the first answer again.</p>
      <ul>
      <li><a href="%1$s/admin/">Console</a>: orders, payments and messages, for operators</li>
      <li><a href="/openapi/ui/">API description</a>: all operations; the <a href="/openapi">OpenAPI document</a> is for \
      client generators</li>
      <li><a href="%1$s/asyncapi">AsyncAPI document</a>: all messages and events</li>
      <li><a href="%1$s/problems/">Problems</a>: what each error means and what to do</li>
      <li><a href="%1$s/policy/idempotency">Idempotency policy</a>: how idempotency keys work on this server</li>
      </ul>""";

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    HtmlPage.write(response, "Justonce", CONTENT.formatted(request.getContextPath()));
  }
}
