package org.justonce.otherservers;

import io.smallrye.openapi.api.SmallRyeOpenAPI;
import io.smallrye.openapi.model.BaseModel;
import io.smallrye.openapi.spi.OASFactoryResolverImpl;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.spi.OASFactoryResolver;

/**
 * Serves the OpenAPI document, as YAML unless JSON is requested. It replaces WildFly's document,
 * which is built before the CDI beans exist, and Payara's, so that both serve the same. Open
 * Liberty serves both paths itself, and is the only server with a viewer at {@code /openapi/ui/}.
 */
@WebServlet({"/openapi", "/openapi/ui/"})
public class OpenApiServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  private String json;
  private String yaml;

  @Override
  public void init() {
    if (OpenApiServlet.class.getClassLoader().equals(OASFactoryResolver.class.getClassLoader())) {
      // The service loader would find Payara's resolver, which does not fit the API in the WAR.
      OASFactoryResolver.setInstance(new OASFactoryResolverImpl());
    }
    if (!(OASFactory.createOpenAPI() instanceof BaseModel<?>)) {
      return;
    }
    SmallRyeOpenAPI document =
        SmallRyeOpenAPI.builder()
            .withApplicationClassLoader(OpenApiServlet.class.getClassLoader())
            .enableAnnotationScan(false)
            .build();
    json = document.toJSON();
    yaml = document.toYAML();
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (json == null) {
      // The application has a context path on Open Liberty, which serves the document at the root.
      response.setStatus(HttpServletResponse.SC_FOUND);
      response.setHeader(
          "Location", request.getServletPath() + (wantsJson(request) ? "?format=json" : ""));
      return;
    }
    boolean asJson = wantsJson(request);
    response.setHeader("Vary", "Accept");
    response.setContentType(asJson ? "application/json" : "text/plain;charset=UTF-8");
    response.getOutputStream().write((asJson ? json : yaml).getBytes(StandardCharsets.UTF_8));
  }

  private static boolean wantsJson(HttpServletRequest request) {
    String format = request.getParameter("format");
    String accept = request.getHeader("Accept");
    return format != null
        ? format.equalsIgnoreCase("json")
        : accept != null && accept.contains("application/json");
  }
}
