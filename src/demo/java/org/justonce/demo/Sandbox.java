package org.justonce.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.demo.provider.TestProvider;
import org.justonce.demo.shop.Justonce;
import org.justonce.demo.shop.Shop;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.WebServer;

/**
 * What {@code ./mvnw -q -Pshop} runs: the test provider and the example shop, with its products.
 */
public final class Sandbox implements AutoCloseable {

  private static final int INITIAL_STOCK = 100;

  private final TestProvider provider;
  private final WebServer shop;

  private Sandbox(TestProvider provider, WebServer shop) {
    this.provider = provider;
    this.shop = shop;
  }

  /** Runs until the process is stopped. */
  public static void main(String[] arguments) throws InterruptedException {
    try {
      start(System.getenv(), System.out);
    } catch (DemoException e) {
      System.out.println("The shop did not start. " + e.getMessage());
      System.exit(Demo.EXIT_ABORTED);
    }
    new CountDownLatch(1).await();
  }

  /** Waits for Justonce, however long its first start takes, and returns when the shop is open. */
  public static Sandbox start(Map<String, String> environment, PrintStream out) {
    Addresses addresses = Addresses.of(environment);
    TestProvider provider = CardProvider.startTestProvider(addresses);
    try {
      out.println("Waiting for Justonce at " + addresses.server() + " (./mvnw liberty:run).");
      Wait.withoutTimeout(() -> Ports.isOpen(addresses.server()));
      addMissingProducts(Api.connect(addresses.server()));
      WebServer shop = startShop(addresses);
      out.printf(
          """
          Example shop   %s/
          Test provider  %s/
          Console        %s/admin/  (log in with %s)
          Ctrl-C stops the shop and the provider.
          """,
          shop.address(), provider.address(), addresses.server(), Api.OPERATOR_API_KEY);
      return new Sandbox(provider, shop);
    } catch (RuntimeException e) {
      provider.close();
      throw e;
    }
  }

  /** Leaves existing products alone, because somebody may have changed them in the console. */
  private static void addMissingProducts(Api api) {
    Set<String> skus =
        api.list("products").stream()
            .map(product -> product.getString("sku"))
            .collect(Collectors.toSet());
    for (Product product : Product.values()) {
      if (!skus.contains(product.sku)) {
        api.sendAsOperator("PUT", product.path(), product.json());
        api.sendAsOperator(
            "POST",
            product.path() + "/stock-movements",
            "{\"quantity\":%d,\"reference\":\"example-shop\"}".formatted(INITIAL_STOCK));
      }
    }
  }

  private static WebServer startShop(Addresses addresses) {
    WebServer server = listen(addresses.shop().getPort());
    try {
      new Shop(
              new Justonce(addresses.server(), Api.SHOP_API_KEY),
              TestProvider.NAME,
              server.address(),
              Stream.of(Product.values()).map(product -> product.sku).toList())
          .start(server, addresses.dataFolder().resolve("example-shop"));
      return server;
    } catch (HttpError e) {
      server.close();
      throw new DemoException("Its webhook could not be registered: " + e.getMessage(), e);
    }
  }

  private static WebServer listen(int port) {
    try {
      return new WebServer(port);
    } catch (BindException e) {
      throw new DemoException(
          "Its port " + port + " is taken. Choose another with DEMO_SHOP_PORT.", e);
    } catch (IOException e) {
      throw new DemoException("It cannot listen on port " + port + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    shop.close();
    provider.close();
  }
}
