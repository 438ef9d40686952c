package org.justonce.order.api;

import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderView;
import org.justonce.platform.Problem;
import org.justonce.reply.CommandResult;

/** Maps the result of cancelling, capturing or extending an order to a response or JMS reply. */
public final class ChangeResponses {

  private ChangeResponses() {}

  /** Builds the HTTP response, 200 for a repeat. {@code toJson} selects the visible fields. */
  public static Response toResponse(
      ChangeResult result, Response.Status success, Function<OrderView, JsonObject> toJson) {
    return switch (result) {
      case ChangeResult.Changed changed ->
          Response.status(status(changed, success))
              .entity(toJson.apply(changed.order()))
              .tag(changed.order().version())
              .build();
      case ChangeResult.Refused refused -> problem(refused).toResponse();
      case ChangeResult.Invalid invalid -> Problem.validation(invalid.errors()).toResponse();
    };
  }

  /** Builds the JMS reply, with the same status and body as the HTTP response. */
  static CommandResult toReply(ChangeResult result, Response.Status success) {
    return switch (result) {
      case ChangeResult.Changed changed ->
          new CommandResult.Done(status(changed, success).getStatusCode(), changed.order().json());
      case ChangeResult.Refused refused -> new CommandResult.Rejected(problem(refused));
      case ChangeResult.Invalid invalid ->
          new CommandResult.Rejected(Problem.validation(invalid.errors()));
    };
  }

  private static Response.Status status(ChangeResult.Changed changed, Response.Status success) {
    return changed.isRepeat() ? Response.Status.OK : success;
  }

  private static Problem problem(ChangeResult.Refused refused) {
    return Problem.of(refused.refusal().problem(), refused.refusal().detail());
  }
}
