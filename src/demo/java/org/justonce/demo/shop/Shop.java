package org.justonce.demo.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.justonce.client.JustonceClient;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;
import org.justonce.demo.web.WebServer;

/** The shop's routes and its checkout. Justonce keeps the products, the stock and the orders. */
public record Shop(Justonce justonce, String provider, URI address, List<String> skus) {

  /** Serves the shop, and keeps its shipments in the folder. */
  public void start(WebServer server, Path folder) {
    Shipping shipping = Shipping.subscribe(justonce, address + "/webhook", folder);
    Pages pages = new Pages(justonce, shipping);
    server.on("GET /", request -> pages.cart(skus));
    server.on("POST /checkout", this::checkOut);
    server.on("GET /orders", pages::myOrders);
    server.on("GET /orders/{id}", pages::order);
    server.on("POST /orders/{id}/payment", request -> pay(request.id()));
    server.on("POST /webhook", shipping::receive);
    server.showErrorsWith(Pages::error);
    server.start();
  }

  private Reply checkOut(Request request) {
    Map<String, String> form = request.form();
    String email = Objects.requireNonNullElse(form.remove("email"), "").strip();
    String name = Objects.requireNonNullElse(form.remove("name"), "").strip();
    if (!email.matches("[^@\\s]+@[^@\\s]+") || name.isEmpty()) {
      throw new HttpError(400, "Go back, and enter your name and your e-mail address.");
    }
    List<JsonObject> lines =
        form.entrySet().stream()
            .map(Shop::line)
            .filter(line -> Jsons.number(line, "quantity") > 0)
            .toList();
    if (lines.isEmpty()) {
      throw new HttpError(400, "Your cart is empty. Go back, and choose a product.");
    }
    // The query has the cart's random id. A double click or a reload sends the same cart with the
    // same content, so it has the same idempotency key, and gets the same order.
    String reference = "W-" + hash(request.query()).substring(24);
    String content = hash(request.body());
    String key = reference + "-" + cancelEarlierOrders(reference, content) + "-" + content;
    JsonObjectBuilder order =
        Jsons.object()
            .add("reference", reference)
            .add("currency", "EUR")
            .add("lines", Jsons.array(lines))
            .add(
                "metadata",
                Jsons.object().add("email", email).add("name", name).add("content", content));
    return pay(justonce.send("POST", "/orders", order, key).getString("id"));
  }

  /**
   * A customer who goes back and changes the cart must not be able to pay both orders. Returns how
   * many of the cart's orders have ended unpaid, because the next one needs a key of its own.
   */
  private int cancelEarlierOrders(String reference, String content) {
    int endedOrders = 0;
    for (JsonObject order :
        Jsons.objects(justonce.get("/orders?reference=" + reference), "items")) {
      if (Pages.isUnpaid(order)
          && !order.getJsonObject("metadata").getString("content").equals(content)) {
        String path = "/orders/" + order.getString("id") + "/cancellation";
        justonce.send("POST", path, Jsons.object(), JustonceClient.newKey());
        endedOrders++;
      } else if (List.of("CANCELLED", "EXPIRED").contains(order.getString("status"))) {
        endedOrders++;
      }
    }
    return endedOrders;
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }

  private static JsonObject line(Map.Entry<String, String> field) {
    long quantity = Request.wholeNumber("The quantity", field.getValue());
    return Jsons.object().add("sku", field.getKey()).add("quantity", quantity).build();
  }

  /** Sends the customer to the provider's page, unless the order needs no payment any more. */
  private Reply pay(String orderId) {
    String path = "/orders/" + orderId;
    if (!Pages.isUnpaid(justonce.get(path))) {
      return Reply.redirect(path, "This order needs no payment.");
    }
    JsonObjectBuilder payment =
        Jsons.object()
            .add("provider", provider)
            .add("returnUrl", address + path + "?paid")
            .add("cancelUrl", address + path);
    // A new key is safe: Justonce returns the open payment, or opens a new one after a decline.
    JsonObject page =
        justonce.send("POST", path + "/payment-requests", payment, JustonceClient.newKey());
    return Reply.redirect(page.getString("paymentUrl"), "Pay at the provider.");
  }
}
