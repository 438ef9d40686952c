package org.example.stock.odd;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.justonce.idempotency.Idempotent;

/** Has the annotation where nothing reads it. */
@WebServlet("/orders")
public class OrderServlet extends HttpServlet {

  @Override
  @Idempotent
  protected void doPost(HttpServletRequest request, HttpServletResponse response) {
    response.setStatus(HttpServletResponse.SC_CREATED);
  }
}
