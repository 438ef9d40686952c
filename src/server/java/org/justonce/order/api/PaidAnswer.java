package org.justonce.order.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import org.justonce.order.OrderView;
import org.justonce.order.PaymentResult;

/** How the end of a payment fact is answered. */
public final class PaidAnswer {

  private PaidAnswer() {}

  /**
   * 201 when the fact settled the order, 200 when it had before; else the refusal: 404, 409, 422.
   *
   * @param json how the order is shown
   */
  public static Response of(PaymentResult result, Function<OrderView, JsonObject> json) {
    return switch (result) {
      case PaymentResult.Applied applied ->
          Response.status(Response.Status.CREATED)
              .entity(paid(json.apply(applied.order().orElseThrow()), false))
              .build();
      case PaymentResult.AlreadyPaid already ->
          Response.ok(paid(json.apply(already.order()), true)).build();
      case PaymentResult.Refused refused -> Refusals.toResponse(refused.refusal());
    };
  }

  private static JsonObject paid(JsonObject order, boolean alreadyPaid) {
    return JSON.createObjectBuilder().add("alreadyPaid", alreadyPaid).add("order", order).build();
  }
}
