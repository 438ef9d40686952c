package org.justonce.demo.shop;

import static java.util.stream.Collectors.joining;
import static org.justonce.demo.web.Html.escape;
import static org.justonce.demo.web.Html.money;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.justonce.demo.web.Html;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/** The shop's two pages: the cart and an order. */
record Pages(Justonce justonce, Shipping shipping) {

  Reply cart(List<String> skus) {
    String rows =
        skus.stream().map(sku -> row(justonce.get("/products/" + sku))).collect(joining());
    return page(
        "Your cart",
        """
        <form method="post" action="/checkout?cart=%s"><table><tr><th>Product<th>Price<th>Quantity</tr>%s</table>
        <button class="primary">Check out</button></form>"""
            .formatted(UUID.randomUUID(), rows));
  }

  private static String row(JsonObject product) {
    return """
        <tr><td><label for="%1$s">%2$s</label><td>%3$s<td><input type="number" id="%1$s" name="%1$s" min="0" value="0"></tr>"""
        .formatted(
            escape(product.getString("sku")),
            escape(product.getString("name", "")),
            money(Jsons.number(product, "priceMinor"), "EUR"));
  }

  /**
   * Coming back from the provider proves nothing. Only Justonce knows whether the order is paid.
   */
  Reply order(Request request) {
    JsonObject order = justonce.get("/orders/" + request.id());
    String id = order.getString("id");
    int parcels = shipping.parcelsOf(id);
    long refundedMinor = Jsons.number(order, "refundedMinor");
    String state;
    if (order.getString("status").equals("PAID")) {
      state =
          "<p>Thank you, your order is paid. Parcels shipped: %d.</p>".formatted(parcels)
              + (refundedMinor > 0
                  ? "<p>Refunded: %s.</p>".formatted(money(refundedMinor, "EUR"))
                  : "");
    } else if (!isUnpaid(order)) {
      state = "<p>This order was cancelled, or has expired.</p>";
    } else if (request.query().equals("paid")) {
      state = "<p>We are waiting for the provider to confirm your payment.</p>";
    } else {
      state =
          "<p>Your order is not paid yet.</p><form method=\"post\" action=\"/orders/%s/payment\"><button class=\"primary\">Pay again</button></form>"
              .formatted(id);
    }
    boolean awaitsParcel = request.query().equals("paid") && parcels == 0;
    return page(
        "Order " + order.getString("reference", id),
        """
        <p class="amount">%s</p>%s<p><a href="%s/admin/order.xhtml?id=%s">See this order in Justonce's console</a></p>%s"""
            .formatted(
                money(Jsons.number(order, "totalMinor"), "EUR"),
                state,
                justonce.address(),
                id,
                awaitsParcel ? "<script>setTimeout(() => location.reload(), 1000)</script>" : ""));
  }

  static boolean isUnpaid(JsonObject order) {
    return order.getString("status").equals("INVENTORY_RESERVED");
  }

  private static Reply page(String title, String content) {
    return Reply.html(
        Html.page("#6b3a1e", "<b>Example Roasters</b> <a href=\"/\">New cart</a>", title, content));
  }
}
