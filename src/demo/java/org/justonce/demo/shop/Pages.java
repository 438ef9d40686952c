package org.justonce.demo.shop;

import static java.util.stream.Collectors.joining;
import static org.justonce.demo.web.Html.escape;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.justonce.demo.web.Html;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/** The shop's two pages: the cart and an order. */
record Pages(Justonce justonce, Shipping shipping) {

  private static final String RELOAD = "<script>setTimeout(() => location.reload(), 1000)</script>";

  Reply cart(List<String> skus) {
    String rows =
        skus.stream().map(sku -> row(justonce.get("/products/" + sku))).collect(joining());
    return page(
        200,
        "Your cart",
        """
        <form method="post" action="/checkout?cart=%s"><table><tr><th>Product<th>Price<th>Quantity</tr>%s</table>
        <button class="primary">Check out</button></form>"""
            .formatted(UUID.randomUUID(), rows));
  }

  private static String row(JsonObject product) {
    return """
        <tr><td><label for="%1$s">%2$s</label><td>%3$s
        <td><input type="number" id="%1$s" name="%1$s" min="0" value="0"></tr>"""
        .formatted(
            escape(product.getString("sku")),
            escape(product.getString("name", "")),
            euros(product, "priceMinor"));
  }

  Reply order(Request request) {
    JsonObject order = justonce.get("/orders/" + request.id());
    return page(
        200,
        "Order " + order.getString("reference", request.id()),
        """
        <p class="amount">%s</p>%s
        <p><a href="%s/admin/order.xhtml?id=%s">See this order in Justonce's console</a></p>"""
            .formatted(
                euros(order, "totalMinor"),
                state(order, request.query().equals("paid")),
                justonce.address(),
                order.getString("id")));
  }

  /** A customer's return proves nothing. Only Justonce knows whether the order is paid. */
  private String state(JsonObject order, boolean isBackFromPaying) {
    String id = order.getString("id");
    if (order.getString("status").equals("PAID")) {
      int parcels = shipping.parcelsOf(id);
      return "<p>Thank you, your order is paid. Parcels shipped: %d.</p>".formatted(parcels)
          + "<p>Refunded: %s. Disputed: %s.</p>"
              .formatted(euros(order, "refundedMinor"), euros(order, "disputedMinor"))
          + (parcels == 0 ? RELOAD : "");
    }
    if (!isUnpaid(order)) {
      return "<p>This order was cancelled, or has expired.</p>";
    }
    if (isBackFromPaying) {
      return "<p>We are waiting for the provider to confirm your payment.</p>" + RELOAD;
    }
    return """
        <p>Your order is not paid yet.</p>
        <form method="post" action="/orders/%s/payment"><button class="primary">Pay again</button></form>"""
        .formatted(id);
  }

  private static String euros(JsonObject parent, String field) {
    return Html.money(Jsons.number(parent, field), "EUR");
  }

  static boolean isUnpaid(JsonObject order) {
    return order.getString("status").equals("INVENTORY_RESERVED");
  }

  static Reply error(int status, String message) {
    return page(status, "Sorry", "<p>" + escape(message) + "</p>");
  }

  private static Reply page(int status, String title, String content) {
    return Reply.html(
        status,
        Html.page("#6b3a1e", "<b>Example Roasters</b> <a href=\"/\">New cart</a>", title, content));
  }
}
