package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Callers that place and pay orders, several at once; each repeats a call until it is done. */
public final class CallerCrowd implements AutoCloseable {

  private static final int CALLERS = 8;

  private final List<Site> sites;
  private final String id;
  private final ExecutorService threads = Executors.newFixedThreadPool(CALLERS);

  /**
   * @param id a part of their keys that nobody else has
   * @param sites that they call in turn
   */
  public CallerCrowd(String id, Site... sites) {
    this.id = id;
    this.sites = List.of(sites);
  }

  /** Places orders; the ids of them. */
  public List<String> place(int number) {
    return all(number, this::place).join();
  }

  /** Places orders and pays each; the ids of them. */
  public CompletableFuture<List<String>> placeAndPay(int number) {
    return all(
        number,
        (api, key) -> {
          String order = place(api, key);
          Settlement money = Settlement.of(order);
          created(() -> api.pay(money).key(key + "-payment"));
          return order;
        });
  }

  private interface Caller {
    String call(Api api, String key);
  }

  private CompletableFuture<List<String>> all(int number, Caller caller) {
    List<CompletableFuture<String>> orders =
        IntStream.range(0, number)
            .mapToObj(
                i ->
                    CompletableFuture.supplyAsync(
                        () -> caller.call(sites.get(i % sites.size()).acme(), id + "-" + i),
                        threads))
            .toList();
    return CompletableFuture.allOf(orders.toArray(CompletableFuture[]::new))
        .thenApply(done -> orders.stream().map(CompletableFuture::join).toList());
  }

  private String place(Api api, String key) {
    return created(() -> api.order(TestArchive.sku(0), 1).key(key)).orderId();
  }

  private static Answer created(Supplier<Call> call) {
    return await("an answer")
        .atMost(AppServer.START)
        .ignoreException(UncheckedIOException.class)
        .until(() -> call.get().send(), answer -> answer.status() == 201);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
