package org.justonce.admin;

import org.justonce.endpoint.EventSelection;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.ProblemException;

/**
 * An operator's command to send events again.
 *
 * @param endpointId the webhook endpoint to send to; null for the JMS topic
 * @param reason the operator's reason, 1 to 1024 characters
 */
public record ResendEvents(String endpointId, EventSelection selection, String reason) {

  /**
   * Reads the command, which must have either an endpoint id or {@code "topic": true}. The topic is
   * not the default, because a resend to it reaches every subscriber.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static ResendEvents read(RequestDocument document) {
    String endpointId = document.optionalText("endpointId");
    if (document.optionalTruth("topic") == (endpointId != null) && document.errors().isEmpty()) {
      document.note(
          "endpointId",
          endpointId == null ? "required" : "form",
          "must be given, or else topic must be true; not both");
    }
    return new ResendEvents(
        endpointId, EventSelection.read(document), Reason.read(document).reason());
  }
}
