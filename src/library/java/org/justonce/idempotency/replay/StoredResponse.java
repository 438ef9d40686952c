package org.justonce.idempotency.replay;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.stream.JsonGenerator;
import jakarta.ws.rs.core.Response;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * A response as a record keeps it.
 *
 * @param status below 500, with two exceptions: a 503 stands for a response that was too large to
 *     be stored, and an operation may have put any status into the servlet response
 * @param headers in the order of the first response
 * @param body the bytes before any content coding; empty when the response had no body
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared, and its bytes are only read.
public record StoredResponse(int status, List<Header> headers, byte[] body) {

  /** The header that marks a replay. */
  public static final String REPLAYED = "Idempotent-Replayed";

  /** Marks a record that {@link #isVerbatim}. A replay leaves this header out. */
  public static final Header VERBATIM = new Header("Idempotent-Verbatim", "true");

  /**
   * Marks a response whose body is the server's error page, and holds the URL-encoded message of
   * that page. A replay leaves this header out.
   */
  public static final String ERROR_PAGE = "Idempotent-Error-Page";

  /** One header field. */
  public record Header(String name, String value) {}

  /**
   * Whether it was recorded after all of the application's filters and interceptors. Their changes
   * to a replay are then undone, or they would apply twice.
   */
  public boolean isVerbatim() {
    return headers.contains(VERBATIM);
  }

  public boolean hasHeader(String name) {
    return headers.stream().anyMatch(header -> header.name().equalsIgnoreCase(name));
  }

  /** The headers as the record's column holds them: a JSON array of names and values in turn. */
  public String headersAsText() {
    StringWriter text = new StringWriter();
    try (JsonGenerator array = JSON.createGenerator(text)) {
      array.writeStartArray();
      for (Header header : headers) {
        array.write(header.name()).write(header.value());
      }
      array.writeEnd();
    }
    return text.toString();
  }

  /** Reads what {@link #headersAsText} wrote. */
  public static List<Header> headersFromText(String text) {
    try (JsonReader reader = JSON.createReader(new StringReader(text))) {
      List<JsonString> strings = reader.readArray().getValuesAs(JsonString.class);
      List<Header> headers = new ArrayList<>();
      for (int i = 0; i < strings.size(); i += 2) {
        headers.add(new Header(strings.get(i).getString(), strings.get(i + 1).getString()));
      }
      return headers;
    }
  }

  /** The response again, marked as a replay. */
  public Response replay() {
    Response.ResponseBuilder response = Response.status(status);
    for (Header header : headers) {
      if (!header.equals(VERBATIM) && !header.name().equals(ERROR_PAGE)) {
        response.header(header.name(), header.value());
      }
    }
    if (body.length > 0) {
      response.entity(body);
    }
    return response.header(REPLAYED, "true").build();
  }
}
