package org.justonce.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.Part;
import jakarta.ws.rs.ext.Providers;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * A request wrapper that replays the body, form parameters and parts once the body has been read
 * for an idempotent operation. Until then, it delegates to the original request.
 */
final class RereadableRequest extends HttpServletRequestWrapper {

  private FormRequest bufferedRequest;
  private byte[] body;
  private Providers jaxRsProviders;
  private List<BufferedPart> parts;

  RereadableRequest(HttpServletRequest request) {
    super(request);
    BodyState.of(request).rereadableRequest = this;
  }

  static boolean isMultipart(ServletRequest request) {
    return Objects.toString(request.getContentType(), "")
        .toLowerCase(Locale.ROOT)
        .startsWith("multipart/form-data");
  }

  void setBody(byte[] decodedBody) {
    body = decodedBody;
    bufferedRequest = new FormRequest((HttpServletRequest) getRequest(), decodedBody);
  }

  void parseWith(Providers parsers) {
    jaxRsProviders = parsers;
  }

  private ServletRequest delegate() {
    return bufferedRequest == null ? getRequest() : bufferedRequest;
  }

  private boolean hasParts() {
    return bufferedRequest != null && jaxRsProviders != null && isMultipart(this);
  }

  private List<BufferedPart> parts() {
    if (parts == null) {
      try {
        parts = BufferedPart.parseAll(body, this, jaxRsProviders);
      } catch (IOException e) {
        throw new ProblemException(
            CommonProblem.MALFORMED_REQUEST, "The body is not valid multipart.");
      }
    }
    return parts;
  }

  @Override
  public ServletInputStream getInputStream() throws IOException {
    return delegate().getInputStream();
  }

  @Override
  public BufferedReader getReader() throws IOException {
    return delegate().getReader();
  }

  @Override
  public Map<String, String[]> getParameterMap() {
    if (!hasParts()) {
      return delegate().getParameterMap();
    }
    Map<String, List<String>> values = new LinkedHashMap<>();
    FormRequest.addPairs(Objects.toString(getQueryString(), ""), UTF_8, values);
    for (BufferedPart part : parts()) {
      if (part.getSubmittedFileName() == null) {
        values
            .computeIfAbsent(part.getName(), any -> new ArrayList<>())
            .add(part.text(FormRequest.charsetOf(this)));
      }
    }
    return FormRequest.asParameters(values);
  }

  @Override
  public Enumeration<String> getParameterNames() {
    return hasParts()
        ? Collections.enumeration(getParameterMap().keySet())
        : delegate().getParameterNames();
  }

  @Override
  public String getParameter(String name) {
    return hasParts()
        ? getParameterMap().getOrDefault(name, new String[1])[0]
        : delegate().getParameter(name);
  }

  @Override
  public String[] getParameterValues(String name) {
    return hasParts() ? getParameterMap().get(name) : delegate().getParameterValues(name);
  }

  @Override
  public Part getPart(String name) throws IOException, ServletException {
    return hasParts()
        ? parts().stream().filter(part -> name.equals(part.getName())).findFirst().orElse(null)
        : super.getPart(name);
  }

  @Override
  public Collection<Part> getParts() throws IOException, ServletException {
    return hasParts() ? List.copyOf(parts()) : super.getParts();
  }
}
