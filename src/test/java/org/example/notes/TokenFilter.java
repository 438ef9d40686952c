package org.example.notes;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/** Reads a parameter as a CSRF filter does, so the server consumes a form body before JAX-RS. */
@WebFilter("/*")
public class TokenFilter implements Filter {

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (((HttpServletRequest) request).getQueryString() != null) {
      request.setAttribute("token", request.getParameter("token"));
    }
    chain.doFilter(request, response);
  }
}
