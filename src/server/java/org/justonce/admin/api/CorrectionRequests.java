package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.ws.rs.core.Response;
import org.justonce.admin.Reason;
import org.justonce.admin.approval.DualControl;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.api.Refusals;
import org.justonce.payment.Decision;
import org.justonce.security.CurrentCaller;

/** Submits a correction with the request's {@code reason}, and builds the response. */
final class CorrectionRequests {

  private CorrectionRequests() {}

  /** Responds 200, even for a repeat, or 202 if approval is needed. Errors: 404, 409, 422. */
  static Response submit(DualControl dualControl, Correction correction, RequestDocument body) {
    return dualControl
        .correct(correction, new Decision(CurrentCaller.name(), Reason.read(body).reason()))
        .map(CorrectionRequests::toResponse, AdminApprovalResource::approvalPending);
  }

  private static Response toResponse(CorrectionResult result) {
    return switch (result) {
      case CorrectionResult.Corrected(boolean isRepeat) ->
          Response.ok(JSON.createObjectBuilder().add("alreadyCorrected", isRepeat).build()).build();
      case CorrectionResult.Refused refused -> Refusals.toResponse(refused.refusal());
    };
  }
}
