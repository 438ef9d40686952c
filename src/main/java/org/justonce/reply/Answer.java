package org.justonce.reply;

import jakarta.json.JsonObject;
import org.justonce.platform.Problem;

/** The result of a command that came by message, which is sent back as the reply. */
public sealed interface Answer {

  /**
   * The command was executed, now or earlier.
   *
   * @param status the equivalent HTTP status, 2xx
   */
  record Done(int status, JsonObject body) implements Answer {}

  /** The command was rejected, and nothing was changed. */
  record Refused(Problem problem) implements Answer {}
}
