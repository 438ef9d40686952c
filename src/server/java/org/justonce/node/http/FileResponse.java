package org.justonce.node.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.file.Files;
import java.nio.file.Path;

/** Builds the API response for a file download. */
public final class FileResponse {

  private FileResponse() {}

  /** Returns a 200 response that streams the file and then deletes it. */
  public static Response of(Path file, String mediaType, String downloadName) {
    StreamingOutput content =
        out -> {
          try {
            Files.copy(file, out);
          } finally {
            Files.delete(file);
          }
        };
    return Response.ok(content, mediaType)
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + downloadName + "\"")
        .build();
  }
}
