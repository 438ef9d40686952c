package org.example.stock.web;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.example.stock.Items;
import org.justonce.idempotency.Once;

/** Adds one item to a shelf, once. With the parameter {@code fail}, it then throws. */
@WebServlet("/restock")
public class RestockServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;

  /** The stored result. */
  public record Added(String name) {}

  @Inject private transient Once once;
  @Inject private transient Items items;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String shelf = request.getParameter("shelf");
    boolean fails = request.getParameter("fail") != null;
    try {
      Added added =
          once.call("restock", shelf, Duration.ofDays(1), Added.class, () -> add(shelf, fails));
      response.getWriter().print(added.name());
    } catch (Items.ComplaintException _) {
      response.getWriter().print("complaint");
    }
  }

  private Added add(String shelf, boolean fails) throws Items.ComplaintException {
    String name = UUID.randomUUID().toString();
    if (fails) {
      items.addAndThrowChecked(shelf, name);
    }
    return new Added(items.add(shelf, name).getName());
  }
}
