package org.justonce.otherservers;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.justonce.metrics.Meters;

/** Serves {@code /metrics} on a server that has no MicroProfile Metrics endpoint of its own. */
@WebServlet("/metrics")
public class MetricsServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Inject private transient Meters meters;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (meters instanceof PrometheusMeters prometheus) {
      response.setContentType("text/plain;version=0.0.4;charset=UTF-8");
      response.getWriter().write(prometheus.text());
    } else {
      response.sendError(HttpServletResponse.SC_NOT_FOUND);
    }
  }
}
