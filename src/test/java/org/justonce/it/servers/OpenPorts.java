package org.justonce.it.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the listening TCP sockets of a process from Linux's {@code /proc}. */
final class OpenPorts {
  private static final String LISTENING = "0A";
  private static final String LOOPBACK = "0100007F";

  private OpenPorts() {}

  /** Returns "loopback" for each loopback socket, and the hex address and port for any other. */
  static List<String> of(long pid) throws IOException {
    Path process = Path.of("/proc", String.valueOf(pid));
    Set<String> openFiles = new HashSet<>();
    try (Stream<Path> files = Files.list(process.resolve("fd"))) {
      for (Path file : files.toList()) {
        try {
          openFiles.add(Files.readSymbolicLink(file).toString());
        } catch (NoSuchFileException e) {
          // the descriptor was closed after it was listed
        }
      }
    }
    List<String> sockets = new ArrayList<>(Files.readAllLines(process.resolve("net/tcp")));
    if (Files.exists(process.resolve("net/tcp6"))) {
      sockets.addAll(Files.readAllLines(process.resolve("net/tcp6")));
    }
    return sockets.stream()
        .map(line -> line.strip().split(" +"))
        .filter(
            fields ->
                fields[3].equals(LISTENING) && openFiles.contains("socket:[" + fields[9] + "]"))
        .map(fields -> fields[1].contains(LOOPBACK + ":") ? "loopback" : fields[1])
        .toList();
  }
}
