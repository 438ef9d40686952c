package org.justonce.application.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file to save, as the API answers it. */
public final class FileAnswer {

  private FileAnswer() {}

  /**
   * 200 with the file, which is deleted then.
   *
   * @param name under which browsers save it
   */
  public static Response of(Path file, String mediaType, String name) {
    StreamingOutput content =
        out -> {
          try {
            Files.copy(file, out);
          } finally {
            Files.delete(file);
          }
        };
    return Response.ok(content, mediaType)
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name + "\"")
        .build();
  }
}
