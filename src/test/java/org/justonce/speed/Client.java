package org.justonce.speed;

import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** One caller of a shop, for one thread at a time; it looks at every answer that it gets. */
final class Client {

  private record Answered(String key, byte[] request, HttpAnswer answer) {}

  private final Shop shop;
  private final Sample<Answered> answered = new Sample<>();
  private final Sample<HttpAnswer> placed = new Sample<>();
  private long orders;
  private long keys;

  Client(Shop shop) {
    this.shop = shop;
  }

  /**
   * Sends one request and waits for its answer. A replay and a conflict are about one of the
   * client's own requests with a key, a read is about one of its own orders; there must be one.
   */
  void send(Kind kind, HttpConnection connection) throws IOException {
    int product = kind == Kind.HOT ? 0 : ThreadLocalRandom.current().nextInt(Shop.PRODUCTS);
    switch (kind) {
      case UNKEYED -> {
        placed.add(connection.send(shop.order(product, null)).requirePlaced(false));
        orders++;
      }
      case FIRST, HOT -> {
        String key = UUID.randomUUID().toString();
        byte[] request = shop.order(product, key);
        HttpAnswer answer = connection.send(request).requirePlaced(false);
        orders++;
        keys++;
        answered.add(new Answered(key, request, answer));
        placed.add(answer);
      }
      case BASKET ->
          connection.send(shop.basket(product, UUID.randomUUID().toString())).requirePlaced(false);
      case PAID -> {
        HttpAnswer order =
            connection.send(shop.order(product, UUID.randomUUID().toString())).requirePlaced(false);
        connection.send(shop.payment(order)).requireSold();
        orders++;
        keys += 2;
      }
      case PRODUCTS -> {
        HttpAnswer answer = connection.send(shop.products());
        if (answer.status() != 200 || !answer.text().contains("\"reserved\"")) {
          throw new WrongAnswerException("not a list of products: " + answer);
        }
      }
      case REPLAY -> {
        Answered first = answered.randomValue();
        connection.send(first.request()).requireReplayOf(first.answer());
      }
      case SALE -> sell(shop.sale("direct", product), connection);
      case LEASED_SALE -> sell(shop.sale("leased", product), connection);
      case CONFLICT ->
          connection.send(shop.otherOrder(answered.randomValue().key())).requireReused();
      case READ -> {
        HttpAnswer order = placed.randomValue();
        connection.send(shop.read(order)).requireOrderOf(order);
      }
    }
  }

  private void sell(byte[] sale, HttpConnection connection) throws IOException {
    connection.send(sale).requireSold();
    orders++;
    keys++;
  }

  /** How many orders the client has placed. */
  long orders() {
    return orders;
  }

  /** How many keys the client has used. */
  long keys() {
    return keys;
  }
}
