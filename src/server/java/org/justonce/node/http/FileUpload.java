package org.justonce.node.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.justonce.http.RequestBody;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Keeps the request body of a {@link FileBody} resource method in a temporary file. */
public final class FileUpload {

  public static final long MAX_BYTES = 100L * 1024 * 1024;

  private static final List<MediaType> FORM_TYPES =
      List.of(MediaType.APPLICATION_FORM_URLENCODED_TYPE, MediaType.MULTIPART_FORM_DATA_TYPE);

  private static final String FILE_ATTRIBUTE = "org.justonce.file";

  private FileUpload() {}

  /**
   * Hands the uploaded file to the caller, who must delete it.
   *
   * @throws IllegalStateException when the file was already taken
   */
  public static Path take(HttpServletRequest request) {
    Object file = request.getAttribute(FILE_ATTRIBUTE);
    request.removeAttribute(FILE_ATTRIBUTE);
    if (file instanceof Path path) {
      return path;
    }
    throw new IllegalStateException("the request has no file");
  }

  /** Writes the request body to a temporary file. Call it before anything reads the body. */
  public static void receive(
      ContainerRequestContext request, HttpServletRequest servletRequest, RequestBody body)
      throws IOException {
    MediaType type = request.getMediaType();
    if (type != null && FORM_TYPES.stream().anyMatch(type::isCompatible)) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE,
          "Send the file itself as the body, with a Content-Type such as text/csv, and no form.");
    }
    Path file = Files.createTempFile("justonce-", ".upload");
    servletRequest.setAttribute(FILE_ATTRIBUTE, file);
    body.readToFile(request, file, MAX_BYTES);
  }

  /** Deletes the temporary file at the end of a request, unless {@link #take} was called. */
  public static void deleteUnlessTaken(HttpServletRequest servletRequest) throws IOException {
    if (servletRequest.getAttribute(FILE_ATTRIBUTE) != null) {
      Files.deleteIfExists(take(servletRequest));
    }
  }
}
