package org.justonce.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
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

  /** The first {@code liberty:run} downloads about 400 MB before it listens. */
  private static final Duration LISTEN_TIMEOUT = Duration.ofHours(1);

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

  /** Takes both ports, waits for Justonce, and returns when the shop is open. */
  public static Sandbox start(Map<String, String> environment, PrintStream out) {
    Addresses addresses = Addresses.of(environment);
    TestProvider provider = CardProvider.startTestProvider(addresses);
    WebServer shop = null;
    try {
      shop = listen(addresses.shop().getPort());
      addMissingProducts(Api.connect(addresses.server(), LISTEN_TIMEOUT, out));
      startShop(shop, addresses);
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
      if (shop != null) {
        shop.close();
      }
      provider.close();
      throw e;
    }
  }

  private static void addMissingProducts(Api api) {
    for (Product product : Product.values()) {
      if (api.addProductIfMissing(product.sku, product.title, product.priceMinor)) {
        api.addStock(product.sku, INITIAL_STOCK, "example-shop");
      }
    }
  }

  private static void startShop(WebServer server, Addresses addresses) {
    try {
      new Shop(
              new Justonce(addresses.server(), Api.SHOP_API_KEY),
              TestProvider.NAME,
              server.address(),
              Stream.of(Product.values()).map(product -> product.sku).toList())
          .start(server, addresses.dataFolder().resolve("example-shop"));
    } catch (HttpError e) {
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
