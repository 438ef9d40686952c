package org.justonce.demo.web;

import jakarta.json.JsonObjectBuilder;
import java.util.Map;

/** An HTTP response. */
public record Reply(int status, Map<String, String> headers, String body) {

  private static final String TYPE = "Content-Type";
  private static final String PLAIN_TEXT = "text/plain; charset=utf-8";

  public static Reply text(int status, String text) {
    return new Reply(status, Map.of(TYPE, PLAIN_TEXT), text + "\n");
  }

  public static Reply json(int status, JsonObjectBuilder json) {
    return new Reply(status, Map.of(TYPE, "application/json"), json.build().toString());
  }

  public static Reply html(int status, String page) {
    return new Reply(status, Map.of(TYPE, "text/html; charset=utf-8"), page);
  }

  /** Sends a browser on to the location. A script that does not follow gets the text. */
  public static Reply redirect(String location, String text) {
    return new Reply(303, Map.of(TYPE, PLAIN_TEXT, "Location", location), text + "\n");
  }
}
