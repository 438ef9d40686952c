package org.justonce.demo.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.justonce.demo.web.Html.escape;

import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.justonce.demo.web.Html;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/** The shop's pages: the cart, an order, and a customer's orders. */
record Pages(Justonce justonce, Shipping shipping) {

  private static final String RELOAD = "<script>setTimeout(() => location.reload(), 1000)</script>";

  private static final String EMAIL_FIELD =
      """
      <p><label for="email">E-mail address</label>
      <input type="email" id="email" name="email" autocomplete="email" required></p>""";

  Reply cart(List<String> skus) {
    String rows =
        skus.stream().map(sku -> row(justonce.get("/products/" + sku))).collect(joining());
    return page(
        200,
        "Your cart",
        """
        <form method="post" action="/checkout?cart=%s"><table><tr><th>Product<th>Price<th>Quantity</tr>%s</table>
        <p><label for="name">Name</label> <input id="name" name="name" autocomplete="name" required></p>
        %s<button class="primary">Check out</button></form>"""
            .formatted(UUID.randomUUID(), rows, EMAIL_FIELD));
  }

  /** A real shop takes the address from its login, so that customers see only their own orders. */
  Reply myOrders(Request request) {
    String email = Request.decode(request.query().replaceFirst("^email=", ""));
    if (email.isBlank()) {
      return page(
          200,
          "My orders",
          "<form>" + EMAIL_FIELD + "<button class=\"primary\">Show my orders</button></form>");
    }
    String rows =
        Jsons.objects(justonce.get(ordersOf(email)), "items").stream()
            .map(Pages::orderRow)
            .collect(joining());
    String table = "<table><tr><th>Order<th>Items<th>Total<th>Status</tr>" + rows + "</table>";
    return page(
        200,
        "My orders",
        "<p>" + escape(email) + "</p>" + (rows.isEmpty() ? "<p>No orders yet.</p>" : table));
  }

  /** The path is the same in this shop and in Justonce's API, which returns the newest 50. */
  private static String ordersOf(String email) {
    return "/orders?email=" + URLEncoder.encode(email, UTF_8);
  }

  private static String orderRow(JsonObject order) {
    String id = order.getString("id");
    return "<tr><td><a href=\"/orders/%s\">%s</a><td>%s<td>%s<td>%s</tr>"
        .formatted(
            id,
            escape(order.getString("reference", id)),
            items(order),
            euros(order, "totalMinor"),
            isUnpaid(order) ? "unpaid" : order.getString("status").toLowerCase(Locale.ROOT));
  }

  private static String items(JsonObject order) {
    return Jsons.objects(order, "lines").stream().map(Pages::item).collect(joining("<br>"));
  }

  private static String item(JsonObject line) {
    int returned = line.getInt("returnedQuantity");
    return line.getInt("quantity")
        + " × "
        + escape(line.getString("name"))
        + (returned == 0 ? "" : " (" + returned + " returned)");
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
        <p class="amount">%s</p><p>%s</p>%s
        <p><a href="%s">All my orders</a></p>
        <p><a href="%s/admin/order.xhtml?id=%s">See this order in Justonce's console</a></p>"""
            .formatted(
                euros(order, "totalMinor"),
                items(order),
                state(order, request.query().equals("paid")),
                ordersOf(order.getJsonObject("metadata").getString("email", "")),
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
        Html.page(
            "#6b3a1e",
            "<b>Example Roasters</b> <a href=\"/\">New cart</a> <a href=\"/orders\">My orders</a>",
            title,
            content));
  }
}
