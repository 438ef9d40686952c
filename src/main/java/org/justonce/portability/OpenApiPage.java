package org.justonce.portability;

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
 * Shows the OpenAPI document, as YAML unless JSON is asked for. Open Liberty answers in its place,
 * and only it has a viewer at the second path. WildFly's own document would be made before there
 * are beans to ask, and Payara's is of an older OpenAPI.
 */
@WebServlet({"/openapi", "/openapi/ui/"})
public class OpenApiPage extends HttpServlet {
  private static final long serialVersionUID = 1L;

  private String json;
  private String yaml;

  @Override
  public void init() {
    if (OASFactoryResolver.class.getClassLoader() == OpenApiPage.class.getClassLoader()) {
      // a search would find Payara's first, which does not fit the API in the archive
      OASFactoryResolver.setInstance(new OASFactoryResolverImpl());
    }
    if (!(OASFactory.createOpenAPI() instanceof BaseModel<?>)) {
      return;
    }
    SmallRyeOpenAPI document =
        SmallRyeOpenAPI.builder()
            .withApplicationClassLoader(OpenApiPage.class.getClassLoader())
            .enableAnnotationScan(false)
            .build();
    json = document.toJSON();
    yaml = document.toYAML();
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (json == null) {
      // Open Liberty has its own at the root, and this application is under a path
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
