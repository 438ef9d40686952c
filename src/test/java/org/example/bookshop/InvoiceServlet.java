package org.example.bookshop;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.YearMonth;

/** Takes the form that asks for an invoice. */
@WebServlet("/invoices")
public class InvoiceServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;

  @Inject private transient Invoices invoices;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    YearMonth month = YearMonth.parse(request.getParameter("month"));
    long number = invoices.issue(request.getParameter("customer"), month).number();
    response.setContentType("text/plain");
    response.getWriter().print("invoice " + number);
  }
}
