package org.justonce.application.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.RequestBody;

/** The body of a {@link FileBody} operation, in a temporary file. */
public final class FileUpload {

  /** Of a file, in bytes. */
  public static final long MAX_BYTES = 100L * 1024 * 1024;

  private static final List<MediaType> FORMS =
      List.of(MediaType.APPLICATION_FORM_URLENCODED_TYPE, MediaType.MULTIPART_FORM_DATA_TYPE);

  private static final String FILE = "org.justonce.file";

  private FileUpload() {}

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

  /** Writes the body to the file, before anything reads it. */
  public static void receive(
      ContainerRequestContext request, HttpServletRequest servletRequest, RequestBody body)
      throws IOException {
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

  /** At the end of each request. */
  public static void deleteUnlessTaken(HttpServletRequest servletRequest) throws IOException {
    if (servletRequest.getAttribute(FILE) != null) {
      Files.deleteIfExists(take(servletRequest));
    }
  }
}
