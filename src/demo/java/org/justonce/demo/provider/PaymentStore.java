package org.justonce.demo.provider;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.justonce.demo.web.Jsons;

/** Keeps each payment in a JSON file, so that it can still be refunded after a restart. */
final class PaymentStore {

  private final Path folder;
  private final Map<String, Payment> payments = new ConcurrentHashMap<>();

  PaymentStore(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
      for (Path file : files) {
        Payment payment = read(file);
        payments.put(payment.id(), payment);
      }
    }
  }

  private static Payment read(Path file) throws IOException {
    try {
      return Payment.fromJson(Jsons.parse(Files.readString(file)));
    } catch (JsonException e) {
      throw new IOException(file + " is damaged. Delete it to forget that payment.", e);
    }
  }

  /** Stores the payment unless one has its id, and returns the stored one. */
  Payment addIfAbsent(Payment payment) {
    return payments.computeIfAbsent(
        payment.id(),
        id -> {
          save(payment);
          return payment;
        });
  }

  /**
   * Applies the function under the payment's lock, and saves what it has changed. The result is
   * empty if there is no such payment.
   */
  <T> Optional<T> with(String id, Function<Payment, T> function) {
    Payment payment = payments.get(id);
    if (payment == null) {
      return Optional.empty();
    }
    synchronized (payment) {
      JsonObject before = payment.toJson();
      try {
        return Optional.of(function.apply(payment));
      } finally {
        if (!payment.toJson().equals(before)) {
          save(payment);
        }
      }
    }
  }

  /** Returns the ids of all payments, the newest first. */
  List<String> ids() {
    return payments.values().stream()
        .sorted(Comparator.comparing(Payment::openedAt).reversed())
        .map(Payment::id)
        .toList();
  }

  void save(Payment payment) {
    try {
      Path draft = Files.createDirectories(folder).resolve(payment.id() + ".draft");
      Files.writeString(draft, payment.toJson().toString());
      Files.move(draft, folder.resolve(payment.id() + ".json"), ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
