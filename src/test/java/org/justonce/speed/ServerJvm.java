package org.justonce.speed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.it.rig.AppServer;

/** What the JVM of a server does beside its requests. */
final class ServerJvm {

  private static final Pattern USED = Pattern.compile("\\bused (\\d+)K");
  private static final Duration LONGEST_WARM_UP = Duration.ofMinutes(6);

  /** In processors. What compilers use is missing to the requests, and not to all kinds alike. */
  private static final double QUIET_COMPILERS = 0.1;

  private ServerJvm() {}

  /**
   * Repeats some seconds of load until the server has compiled what it runs.
   *
   * @param load says how many requests it has sent
   * @return how many there were in all
   * @throws IllegalStateException when it still compiles after minutes
   */
  static int untilCompiled(AppServer server, IntSupplier load) {
    long end = System.nanoTime() + LONGEST_WARM_UP.toNanos();
    int sent = 0;
    while (System.nanoTime() - end < 0) {
      double compiled = compiledSeconds(server);
      long begun = System.nanoTime();
      sent += load.getAsInt();
      double seconds = (System.nanoTime() - begun) / 1e9;
      if (compiledSeconds(server) - compiled <= QUIET_COMPILERS * seconds) {
        return sent;
      }
    }
    throw new IllegalStateException("the server still compiles");
  }

  /** What a server needs when it has nothing to do, in MiB: the heap in use after a collection. */
  static double usedMiB(AppServer server) {
    ask(server, "GC.run");
    Matcher used = USED.matcher(ask(server, "GC.heap_info"));
    if (!used.find()) {
      throw new IllegalStateException("no figure of the heap");
    }
    return Long.parseLong(used.group(1)) / 1024.0;
  }

  /** How long a server has collected garbage since its start, in seconds. */
  static double collectedSeconds(AppServer server) {
    return figure(server, "-gcutil", "GCT");
  }

  /** How long a server has compiled since its start, in seconds, all its compilers together. */
  static double compiledSeconds(AppServer server) {
    return figure(server, "-compiler", "Time");
  }

  /** The processor time that a server has used since its start. */
  static Duration busy(AppServer server) {
    return ProcessHandle.of(server.pid()).orElseThrow().info().totalCpuDuration().orElseThrow();
  }

  /** The memory that a server's process holds now, as Linux reports it. */
  static long residentMiB(AppServer server) throws IOException {
    return Files.readAllLines(Path.of("/proc", String.valueOf(server.pid()), "status")).stream()
        .filter(line -> line.startsWith("VmRSS"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .sum();
  }

  private static double figure(AppServer server, String option, String column) {
    String[] lines = run("jstat", option, String.valueOf(server.pid())).strip().split("\n");
    int place = List.of(lines[0].strip().split("\\s+")).indexOf(column);
    return Double.parseDouble(lines[1].strip().split("\\s+")[place]);
  }

  private static String ask(AppServer server, String command) {
    return run("jcmd", String.valueOf(server.pid()), command);
  }

  /** A tool of the JDK. */
  private static String run(String... command) {
    command[0] = Path.of(System.getProperty("java.home"), "bin", command[0]).toString();
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
