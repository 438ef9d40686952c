package org.justonce.speed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.SentStatement;
import org.justonce.it.rig.StatementLog;

/**
 * What the database alone makes of the statements of orders: pgbench sends what a server has sent,
 * over prepared connections, and nothing else is between.
 */
final class PgBench {

  private static final String PROGRAM = "pgbench";

  private final Shop shop;
  private final PostgresDatabase database;
  private final Kind kind;
  private final int clients;
  private final PgBenchScript script;
  private long orders;

  /**
   * Learns the statements from orders that the server of a shop places.
   *
   * @param shop for this alone
   * @param kind with a key or without: {@link Kind#FIRST} or {@link Kind#UNKEYED}
   * @param clients connections at once
   */
  PgBench(Shop shop, PostgresDatabase database, Kind kind, int clients) {
    this(shop, database, kind, clients, UnaryOperator.identity());
  }

  /** The same with other statements, which are made of the server's and write the same rows. */
  PgBench(
      Shop shop,
      PostgresDatabase database,
      Kind kind,
      int clients,
      UnaryOperator<List<SentStatement>> change) {
    this.shop = shop;
    this.database = database;
    this.kind = kind;
    this.clients = clients;
    this.script =
        new PgBenchScript(
            shop.tenant(),
            change.apply(
                StatementLog.ofCall(
                    database, this::place, "INSERT INTO customer_order", shop.tenant())));
  }

  private void place() {
    String key = kind == Kind.FIRST ? UUID.randomUUID().toString() : null;
    shop.send(0, key).requirePlaced(false);
    orders++;
  }

  /** Whether it is installed. */
  static boolean isThere() {
    return Stream.of(Optional.ofNullable(System.getenv("PATH")).orElse("").split(":"))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, PROGRAM)));
  }

  /** Under which it is measured. */
  String name() {
    return name(kind);
  }

  private static String name(Kind kind) {
    return PROGRAM + " " + kind.name().toLowerCase(Locale.ROOT);
  }

  /** How near a server comes to the database alone, and what a key costs that. */
  static String ratios(ApiLayer server, Rounds seen) {
    return seen.throughput(server.name(Kind.FIRST), name(Kind.FIRST)).line()
        + seen.throughput(name(Kind.FIRST), name(Kind.UNKEYED)).line();
  }

  /** Lets all clients send for the time. */
  Slice run(Duration time) {
    try {
      Path folder = Files.createTempDirectory(PROGRAM);
      Path file = Files.writeString(folder.resolve("script"), script.text());
      List<String> command = new ArrayList<>();
      command.add(PROGRAM);
      script.constants().forEach((name, value) -> command.add("--define=" + name + "=" + value));
      command.addAll(
          List.of(
              "--no-vacuum",
              "--protocol=prepared",
              "--file=" + file,
              "--client=" + clients,
              "--jobs=2",
              "--time=" + time.toSeconds(),
              "--log",
              "--log-prefix=" + folder.resolve("log"),
              "--host=" + database.host(),
              "--port=" + database.port(),
              "--username=" + PostgresDatabase.USER,
              database.name()));
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().put("PGPASSWORD", PostgresDatabase.PASSWORD);
      Path output = folder.resolve("output");
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      if (process.waitFor() != 0) {
        throw new IllegalStateException(Files.readString(output));
      }
      Slice seen = Slice.of(time, List.of(latencies(folder)));
      orders += seen.requests();
      return seen;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Sees that the database holds what the orders of the shop had to write. */
  void check() {
    shop.require(orders, kind == Kind.FIRST ? orders : 0);
  }

  /** The third field of each line, in microseconds. */
  private static long[] latencies(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log"))
          .flatMap(PgBench::lines)
          .mapToLong(line -> Long.parseLong(line.split(" ")[2]) * 1000)
          .toArray();
    }
  }

  private static Stream<String> lines(Path file) {
    return UncheckedIo.get(() -> Files.readAllLines(file).stream());
  }
}
