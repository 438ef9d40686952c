package org.example.stock.odd;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.justonce.idempotency.Idempotent;

/** A servlet that misuses {@code @Idempotent}, which works only on JAX-RS resources. */
@WebServlet("/orders")
public class OrderServlet extends HttpServlet {

  @Override
  @Idempotent
  protected void doPost(HttpServletRequest request, HttpServletResponse response) {
    response.setStatus(HttpServletResponse.SC_CREATED);
  }
}
