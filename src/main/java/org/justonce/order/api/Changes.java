package org.justonce.order.api;

import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderView;
import org.justonce.platform.Problem;
import org.justonce.reply.Answer;

/** How the result of a cancellation, capture or extension is answered. */
public final class Changes {

  private Changes() {}

  /**
   * By HTTP; a repeat gets 200.
   *
   * @param json what the caller may see of the order
   */
  public static Response toResponse(
      ChangeResult result, Response.Status done, Function<OrderView, JsonObject> json) {
    return result instanceof ChangeResult.Changed changed
        ? Response.status(status(changed, done))
            .entity(json.apply(changed.order()))
            .tag(changed.order().version())
            .build()
        : problem(result).toResponse();
  }

  /** By message, with the same status and body. */
  static Answer toReply(ChangeResult result, Response.Status done) {
    return result instanceof ChangeResult.Changed changed
        ? new Answer.Done(status(changed, done).getStatusCode(), changed.order().json())
        : new Answer.Refused(problem(result));
  }

  private static Response.Status status(ChangeResult.Changed changed, Response.Status done) {
    return changed.isRepeat() ? Response.Status.OK : done;
  }

  private static Problem problem(ChangeResult result) {
    return result instanceof ChangeResult.Refused rejected
        ? Problem.of(rejected.refusal().problem(), rejected.refusal().detail())
        : Problem.validation(((ChangeResult.Invalid) result).errors());
  }
}
