package org.justonce.reply;

import jakarta.json.JsonObject;
import org.justonce.platform.Problem;

/** The result of a command that came by message, which is sent back as the reply. */
public sealed interface CommandResult {

  /** The command was executed, now or earlier. The status is the equivalent HTTP status, 2xx. */
  record Done(int status, JsonObject body) implements CommandResult {}

  /** The command was rejected, and nothing was changed. */
  record Rejected(Problem problem) implements CommandResult {}
}
