package org.justonce.application.http;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.RequestBody;

/** Writes the body of a {@link FileBody} operation to a temporary file before anything reads it. */
@Provider
@FileBody
@ApplicationScoped
@Priority(Priorities.ENTITY_CODER - 1)
public class FileBodyFilter implements ContainerRequestFilter, ContainerResponseFilter {

  /** Of a file, in bytes. */
  public static final long MAX_BYTES = 100L * 1024 * 1024;

  private static final List<MediaType> FORMS =
      List.of(MediaType.APPLICATION_FORM_URLENCODED_TYPE, MediaType.MULTIPART_FORM_DATA_TYPE);

  private static final String FILE = "org.justonce.file";

  @Context private HttpServletRequest servletRequest;

  @Inject private RequestBody body;

  /**
   * The request's file, for an operation that deletes it itself.
   *
   * @throws IllegalStateException when it was taken before
   */
  public static Path take(HttpServletRequest request) {
    Object file = request.getAttribute(FILE);
    request.removeAttribute(FILE);
    if (file instanceof Path path) {
      return path;
    }
    throw new IllegalStateException("the request has no file");
  }

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    String coding = request.getHeaderString(HttpHeaders.CONTENT_ENCODING);
    if (coding != null && !coding.isBlank() && !coding.strip().equalsIgnoreCase("identity")) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE, "A file must come without Content-Encoding.");
    }
    MediaType type = request.getMediaType();
    if (type != null && FORMS.stream().anyMatch(type::isCompatible)) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE,
          "Send the file itself as the body, with a Content-Type such as text/csv, and no form.");
    }
    Path file = Files.createTempFile("justonce-", ".upload");
    servletRequest.setAttribute(FILE, file);
    body.readToFile(request, file, MAX_BYTES);
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response)
      throws IOException {
    if (servletRequest.getAttribute(FILE) != null) {
      Files.deleteIfExists(take(servletRequest));
    }
  }
}
