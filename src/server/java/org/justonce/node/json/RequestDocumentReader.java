package org.justonce.node.json;

import jakarta.json.JsonValue;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.justonce.container.NodeSingleton;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.text.StrictJson;

/** Reads a request body as a {@link RequestDocument}; 400 {@code malformed-request} otherwise. */
@Provider
@NodeSingleton
public class RequestDocumentReader implements MessageBodyReader<RequestDocument> {

  @Override
  public boolean isReadable(
      Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
    return type == RequestDocument.class;
  }

  @Override
  public RequestDocument readFrom(
      Class<RequestDocument> type,
      Type generic,
      Annotation[] annotations,
      MediaType media,
      MultivaluedMap<String, String> headers,
      InputStream in)
      throws IOException {
    return required(in.readAllBytes());
  }

  /**
   * Reads a body that may also be left out; then the document has no members.
   *
   * @param body null or empty for none
   * @throws ProblemException 400 {@code malformed-request}
   */
  public static RequestDocument optional(byte[] body) {
    return body == null || body.length == 0
        ? new RequestDocument(JsonValue.EMPTY_JSON_OBJECT)
        : required(body);
  }

  /**
   * Reads a body that must be there.
   *
   * @param body null or empty for none
   * @throws ProblemException 400 {@code malformed-request}
   */
  public static RequestDocument required(byte[] body) {
    try {
      return new RequestDocument(StrictJson.object(body == null ? new byte[0] : body));
    } catch (StrictJson.Malformed e) {
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, e.getMessage());
    }
  }
}
