package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

/** The example of a producer in another language, run as a user runs it. */
public record StompProducer(int port, String user, String password) {

  private static final String EXAMPLE = "src/docs/examples/send_payment_result.py";

  /**
   * What the example did.
   *
   * @param output what it printed, errors included
   */
  public record Outcome(int exitCode, String output) {}

  public Outcome send(String messageId, Settlement payment) {
    return run(
        messageId,
        payment.orderId(),
        payment.providerRef(),
        String.valueOf(payment.amountMinor()),
        payment.provider());
  }

  Outcome run(String... arguments) {
    ProcessBuilder python =
        new ProcessBuilder(
            Stream.concat(Stream.of("python3", EXAMPLE), Stream.of(arguments)).toList());
    python.environment().put("JUSTONCE_STOMP_PORT", String.valueOf(port));
    python.environment().put("JUSTONCE_BROKER_USER", user);
    python.environment().put("JUSTONCE_BROKER_PASSWORD", password);
    try {
      Process process = python.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Outcome(process.waitFor(), output.strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** What a producer sends that has forgotten the message's id. */
  public void forgetIdOf(Settlement payment) {
    String frames =
        """
        CONNECT
        accept-version:1.2
        host:127.0.0.1
        login:%s
        passcode:%s

        \0SEND
        destination:justonce.payment-results
        destination-type:ANYCAST
        persistent:true
        receipt:sent

        %s\0"""
            .formatted(user, password, payment.asEvent());
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        Scanner answers = new Scanner(socket.getInputStream(), StandardCharsets.UTF_8)) {
      socket.getOutputStream().write(frames.getBytes(StandardCharsets.UTF_8));
      answers.useDelimiter("\0");
      String answer = answers.tokens().limit(2).reduce((first, last) -> last).orElse("");
      if (!answer.contains("RECEIPT")) {
        throw new IllegalStateException(answer);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether this machine can run it. */
  public static boolean isPossible() {
    return List.of(System.getenv("PATH").split(":")).stream()
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "python3")));
  }
}
