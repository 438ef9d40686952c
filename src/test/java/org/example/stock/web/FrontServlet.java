package org.example.stock.web;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Calls an idempotent operation outside Jakarta REST, as a Faces page does. */
@WebServlet("/page")
public class FrontServlet extends HttpServlet {

  @Inject private ItemResource resource;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response) {
    resource.add(request.getParameter("shelf"));
  }
}
