package org.justonce.speed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.justonce.it.rig.AppServer;

/** All callers of a shop: each has a connection and a thread, and sends when it has its answer. */
final class Clients {

  private static final Duration MORE_WARMTH = Duration.ofSeconds(5);

  private final Shop shop;
  private final List<Client> clients;

  Clients(Shop shop, int count) {
    this.shop = shop;
    this.clients = IntStream.range(0, count).mapToObj(i -> new Client(shop)).toList();
  }

  /**
   * Lets all clients send until the limit, each going round the kinds.
   *
   * @throws WrongAnswerException when one answer is not the right one
   */
  Slice send(Slice.Limit limit, Kind... kinds) {
    return send(clients, limit, kinds);
  }

  private Slice send(List<Client> some, Slice.Limit limit, Kind... kinds) {
    ExecutorService threads = Executors.newFixedThreadPool(some.size());
    try {
      CyclicBarrier start = new CyclicBarrier(some.size() + 1);
      List<Future<long[]>> latencies = new ArrayList<>();
      for (Client client : some) {
        latencies.add(threads.submit(sending(client, start, limit, kinds)));
      }
      start.await();
      long begun = System.nanoTime();
      List<long[]> seen = new ArrayList<>();
      for (Future<long[]> latency : latencies) {
        seen.add(latency.get());
      }
      return Slice.of(Duration.ofNanos(System.nanoTime() - begun), seen);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof WrongAnswerException wrong
          ? wrong
          : new IllegalStateException(e.getCause());
    } catch (Exception e) {
      throw new IllegalStateException(e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** As below, with orders of both kinds and replays. */
  int warmUp(AppServer server, Duration time) {
    return warmUp(server, time, Kind.FIRST, Kind.UNKEYED, Kind.REPLAY);
  }

  /**
   * Lets all clients send requests of the kinds for the time, and on until the server's JVM has
   * compiled what they run, which takes it many more requests than one would think.
   *
   * @param kinds placed orders, and answered keys if they are to be replayed, are needed later
   * @return how many there were
   * @throws IllegalStateException when it still compiles after minutes
   */
  int warmUp(AppServer server, Duration time, Kind... kinds) {
    // many clients would leave the compilers next to no processor
    int sent = untilCompiled(server, clients.subList(0, Math.min(2, clients.size())), kinds);
    sent += send(Slice.Limit.of(time), kinds).requests();
    return sent + untilCompiled(server, clients, kinds);
  }

  private int untilCompiled(AppServer server, List<Client> some, Kind... kinds) {
    return ServerJvm.untilCompiled(
        server, () -> send(some, Slice.Limit.of(MORE_WARMTH), kinds).requests());
  }

  private Callable<long[]> sending(
      Client client, CyclicBarrier start, Slice.Limit limit, Kind... kinds) {
    return () -> {
      long[] latencies = new long[1024];
      int sent = 0;
      try (HttpConnection connection = shop.connect()) {
        start.await();
        long end = System.nanoTime() + limit.time().toNanos();
        for (long now = System.nanoTime(); now < end && sent < limit.requestsPerClient(); ) {
          client.send(kinds[sent % kinds.length], connection);
          long answered = System.nanoTime();
          if (sent == latencies.length) {
            latencies = Arrays.copyOf(latencies, 2 * sent);
          }
          latencies[sent++] = answered - now;
          now = answered;
        }
      }
      return Arrays.copyOf(latencies, sent);
    };
  }

  /** How many orders the clients have placed. */
  long orders() {
    return clients.stream().mapToLong(Client::orders).sum();
  }

  /** How many keys the clients have used. */
  long keys() {
    return clients.stream().mapToLong(Client::keys).sum();
  }
}
