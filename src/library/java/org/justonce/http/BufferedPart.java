package org.justonce.http;

import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import jakarta.ws.rs.core.EntityPart;
import jakarta.ws.rs.core.GenericType;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.Providers;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.justonce.container.SetupException;

/** A part of a buffered multipart body. JAX-RS parses it, as the servlet's stream is consumed. */
final class BufferedPart implements Part {

  private final EntityPart part;
  private final byte[] content;
  private final Path tempDir;

  private BufferedPart(EntityPart part, Path tempDir) throws IOException {
    this.part = part;
    this.tempDir = tempDir;
    try (InputStream in = part.getContent()) {
      this.content = in.readAllBytes();
    }
  }

  @SuppressWarnings("unchecked") // A Class cannot carry a type argument.
  static List<BufferedPart> parseAll(byte[] body, HttpServletRequest request, Providers providers)
      throws IOException {
    GenericType<List<EntityPart>> listType = new GenericType<>() {};
    Class<List<EntityPart>> rawType = (Class<List<EntityPart>>) listType.getRawType();
    Annotation[] noAnnotations = {};
    MediaType type = MediaType.valueOf(request.getContentType());
    MessageBodyReader<List<EntityPart>> reader =
        providers.getMessageBodyReader(rawType, listType.getType(), noAnnotations, type);
    if (reader == null) {
      throw new SetupException(
          "This server's Jakarta REST cannot read multipart. Take the body of the @Idempotent operation as its entity.");
    }
    Path tempDir =
        ((File) request.getServletContext().getAttribute(ServletContext.TEMPDIR)).toPath();
    List<BufferedPart> parts = new ArrayList<>();
    for (EntityPart part :
        reader.readFrom(
            rawType,
            listType.getType(),
            noAnnotations,
            type,
            new MultivaluedHashMap<>(Map.of("Content-Type", request.getContentType())),
            new ByteArrayInputStream(body))) {
      parts.add(new BufferedPart(part, tempDir));
    }
    return parts;
  }

  String text(Charset charset) {
    return new String(content, charset);
  }

  @Override
  public InputStream getInputStream() {
    return new ByteArrayInputStream(content);
  }

  @Override
  public String getContentType() {
    return getHeader("Content-Type");
  }

  @Override
  public String getName() {
    return part.getName();
  }

  @Override
  public String getSubmittedFileName() {
    return part.getFileName().orElse(null);
  }

  @Override
  public long getSize() {
    return content.length;
  }

  @Override
  public void write(String file) throws IOException {
    Files.write(tempDir.resolve(file), content);
  }

  @Override
  public void delete() {
    // The part is in memory, so there is no file to delete.
  }

  @Override
  public String getHeader(String name) {
    return getHeaders(name).stream().findFirst().orElse(null);
  }

  @Override
  public Collection<String> getHeaders(String name) {
    return getHeaderNames().stream()
        .filter(name::equalsIgnoreCase)
        .flatMap(header -> part.getHeaders().get(header).stream())
        .toList();
  }

  @Override
  public Collection<String> getHeaderNames() {
    return List.copyOf(part.getHeaders().keySet());
  }
}
